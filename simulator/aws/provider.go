// Package aws is the simulated Amazon Web Services: schema.json has the types that the program uses, as the AWS
// provider declares them, and how they refer to each other. The Go files have the rules by which the cloud refuses.
//
// Which inputs are required, computed or force a replacement is read in the provider's sources:
// https://github.com/hashicorp/terraform-provider-aws/tree/v5.100.0/internal/service
package aws

import (
	_ "embed"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
)

// Account is the number of the one account that there is.
const Account = "123456789012"

// The types that have rules, or through which packets pass.
const (
	vpcType           = "aws:ec2/vpc:Vpc"
	subnetType        = "aws:ec2/subnet:Subnet"
	gatewayType       = "aws:ec2/internetGateway:InternetGateway"
	addressType       = "aws:ec2/eip:Eip"
	natType           = "aws:ec2/natGateway:NatGateway"
	routeTableType    = "aws:ec2/routeTable:RouteTable"
	routeType         = "aws:ec2/route:Route"
	associationType   = "aws:ec2/routeTableAssociation:RouteTableAssociation"
	peeringType       = "aws:ec2/vpcPeeringConnection:VpcPeeringConnection"
	accepterType      = "aws:ec2/vpcPeeringConnectionAccepter:VpcPeeringConnectionAccepter"
	securityGroupType = "aws:ec2/securityGroup:SecurityGroup"
	ingressType       = "aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule"
	egressType        = "aws:vpc/securityGroupEgressRule:SecurityGroupEgressRule"
	interfaceType     = "aws:ec2/networkInterface:NetworkInterface"
	instanceType      = "aws:ec2/instance:Instance"
	templateType      = "aws:ec2/launchTemplate:LaunchTemplate"
	groupType         = "aws:autoscaling/group:Group"
	loadBalancerType  = "aws:lb/loadBalancer:LoadBalancer"
	targetGroupType   = "aws:lb/targetGroup:TargetGroup"
	listenerType      = "aws:lb/listener:Listener"
	attachmentType    = "aws:lb/targetGroupAttachment:TargetGroupAttachment"
	zoneType          = "aws:route53/zone:Zone"
	recordType        = "aws:route53/record:Record"
	roleType          = "aws:iam/role:Role"
	profileType       = "aws:iam/instanceProfile:InstanceProfile"
	rolePolicyType    = "aws:iam/rolePolicy:RolePolicy"
	policyAttachment  = "aws:iam/rolePolicyAttachment:RolePolicyAttachment"
	oidcProviderType  = "aws:iam/openIdConnectProvider:OpenIdConnectProvider"
	keyType           = "aws:kms/key:Key"
	aliasType         = "aws:kms/alias:Alias"
	grantType         = "aws:kms/grant:Grant"
	encryptionType    = "aws:ebs/encryptionByDefault:EncryptionByDefault"
	queueType         = "aws:sqs/queue:Queue"
	queuePolicyType   = "aws:sqs/queuePolicy:QueuePolicy"
	ruleType          = "aws:cloudwatch/eventRule:EventRule"
	targetType        = "aws:cloudwatch/eventTarget:EventTarget"
	bucketType        = "aws:s3/bucketV2:BucketV2"
	bucketPolicyType  = "aws:s3/bucketPolicy:BucketPolicy"
	distributionType  = "aws:cloudfront/distribution:Distribution"
	objectType        = "aws:s3/bucketObjectv2:BucketObjectv2"
)

//go:embed schema.json
var schemaJSON []byte

// Provider returns what the simulated AWS serves.
func Provider() *schema.Provider { return served() }

var served = sync.OnceValue(func() *schema.Provider {
	p := schema.Load("aws", schemaJSON, behaviors, functions)
	p.CheckConfig, p.Check, p.Connect = checkConfig, checkTags, connect
	p.CatchUp = catchUp
	return p
})

// behaviors are what the cloud does with its types beyond their schema.
var behaviors = map[string]schema.Behavior{
	addressType:    {Create: createAddress},
	accepterType:   {Create: acceptPeering, Update: acceptPeering},
	attachmentType: {Create: createAttachment},
	bucketType:     {Delete: deleteBucket},
	egressType:     {Check: checkRule},
	encryptionType: {Delete: keepEncryption},
	gatewayType:    {Delete: deleteGateway},
	groupType:      {Create: updateGroup, Update: updateGroup, Delete: deleteGroup},
	ingressType:    {Check: checkRule},
	instanceType:   {Diff: replaceForUserData, Create: createInstance, Update: updateInstance},
	interfaceType:  {Create: createInterface},
	listenerType:   {Create: createListener},
	loadBalancerType: {Diff: replaceLoadBalancer, Create: updateLoadBalancer, Update: updateLoadBalancer,
		Delete: deleteLoadBalancer},
	natType:          {Create: createNAT},
	objectType:       {Create: checkRegion, Update: checkRegion, Delete: checkRegion},
	oidcProviderType: {Create: createOIDCProvider},
	peeringType:      {Create: createPeering, Update: createPeering},
	policyAttachment: {Import: importPolicyAttachment},
	recordType:       {Create: checkAlias, Update: checkAlias},
	subnetType:       {Create: createSubnet},
	templateType:     {Create: updateTemplate, Update: updateTemplate},
	vpcType:          {Create: createVPC},
}

// functions answer the data sources.
var functions = map[string]schema.Invoke{
	"aws:ec2/getAmi:getAmi":                                     lookUpImage,
	"aws:ec2/getVpc:getVpc":                                     lookUp(vpcType),
	"aws:ec2/getSubnet:getSubnet":                               lookUp(subnetType),
	"aws:ec2/getSecurityGroups:getSecurityGroups":               list("ids", securityGroupType),
	"aws:ec2/getInstances:getInstances":                         list("ids", instanceType),
	"aws:ec2/getVpcs:getVpcs":                                   list("ids", vpcType),
	"aws:ec2/getSubnets:getSubnets":                             list("ids", subnetType),
	"aws:ec2/getNatGateways:getNatGateways":                     list("ids", natType),
	"aws:ec2/getVpcPeeringConnections:getVpcPeeringConnections": list("ids", peeringType),
	"aws:ec2/getEips:getEips":                                   list("allocationIds", addressType),
	"aws:ec2/getRouteTables:getRouteTables":                     list("ids", routeTableType),
	"aws:ec2/getNetworkInterfaces:getNetworkInterfaces":         list("ids", interfaceType),
	"aws:vpc/getSecurityGroupRules:getSecurityGroupRules":       list("ids", ingressType, egressType),
	"aws:ec2/getInternetGateway:getInternetGateway":             only("internetGatewayId", gatewayType),
	"aws:ec2/getLaunchTemplate:getLaunchTemplate":               only("id", templateType),
	"aws:ec2/getVpcEndpoint:getVpcEndpoint":                     only("id", "aws:ec2/vpcEndpoint:VpcEndpoint"),
	// Without a match these lists are empty, and no error:
	// https://github.com/hashicorp/terraform-provider-aws/tree/v5.100.0/internal/service
	// (ec2/ebs_volumes_data_source.go, ec2/ebs_snapshot_ids_data_source.go, elbv2/load_balancers_data_source.go)
	"aws:ebs/getEbsVolumes:getEbsVolumes":                       list("ids", volumeType),
	"aws:ebs/getVolume:getVolume":                               only("volumeId", volumeType),
	"aws:ebs/getSnapshotIds:getSnapshotIds":                     list("ids"), // it has none
	"aws:lb/getLbs:getLbs":                                      list("arns", loadBalancerType),
	"aws:lb/getLoadBalancer:getLoadBalancer":                    only("arn", loadBalancerType),
	"aws:lb/getTargetGroup:getTargetGroup":                      only("arn", targetGroupType),
	"aws:lb/getListener:getListener":                            only("arn", listenerType),
	"aws:route53/getZone:getZone":                               only("zoneId", zoneType),
	"aws:sns/getTopic:getTopic":                                 only("arn", "aws:sns/topic:Topic"),
	"aws:sqs/getQueue:getQueue":                                 only("url", queueType),
	"aws:kms/getAlias:getAlias":                                 lookUp(aliasType),
	"aws:iam/getOpenIdConnectProvider:getOpenIdConnectProvider": lookUp(oidcProviderType),
	"aws:resourcegroupstaggingapi/getResources:getResources":    getResources,
	"aws:index/getCallerIdentity:getCallerIdentity":             getCallerIdentity,
	"aws:index/getAvailabilityZones:getAvailabilityZones":       getAvailabilityZones,
}

func checkConfig(config store.Values) []schema.Problem {
	if allowed := config.Strings("allowedAccountIds"); len(allowed) > 0 && !slices.Contains(allowed, Account) {
		return schema.Refuse("allowedAccountIds", "AWS account ID not allowed: %s", Account)
	}
	return tagProblems("defaultTags.tags", config.Object("defaultTags").Object("tags"))
}

// checkTags merges the provider's default tags into the resource's own, and checks them.
func checkTags(c *schema.Call) []schema.Problem {
	if _, tagged := c.Type.Fields["tagsAll"]; !tagged {
		return nil
	}
	if c.Inputs.Has("tags") && !c.Inputs.Known("tags") {
		c.Inputs["tagsAll"] = store.Unknown
		return nil
	}
	all := map[string]any{}
	maps.Copy(all, c.Config.Object("defaultTags").Object("tags"))
	maps.Copy(all, c.Inputs.Object("tags"))
	c.Inputs["tagsAll"] = all
	return tagProblems("tags", all)
}

// tagCharacters is the alphabet of IAM's tags, which every default tag must keep to. The limits:
// https://docs.aws.amazon.com/tag-editor/latest/userguide/best-practices-and-strats.html#id_tags_naming_best_practices
var tagCharacters = regexp.MustCompile(`^[\p{L}\p{Z}\p{N}_.:/=+\-@]*$`)

func tagProblems(property string, tags store.Values) []schema.Problem {
	if len(tags) > 50 {
		return schema.Refuse(property, "a resource can have at most 50 tags, got %d", len(tags))
	}
	for key := range tags {
		value := tags.String(key)
		if len(key) == 0 || len(key) > 128 || len(value) > 256 || strings.HasPrefix(strings.ToLower(key), "aws:") ||
			!tagCharacters.MatchString(key) || !tagCharacters.MatchString(value) {
			return schema.Refuse(property, "AWS does not allow %q=%q: a key has 1 to 128 characters and does not "+
				"begin with aws:, a value has up to 256, and both have letters, digits, spaces and _.:/=+-@", key,
				value)
		}
	}
	return nil
}

// connect refuses what refers to two networks, and policies about roles that do not exist.
func connect(c *schema.Call, found []*store.Resource) error {
	network := ""
	for _, other := range found {
		vpc := vpcOf(c.Store, other)
		switch {
		case vpc == "":
			continue
		case network != "" && vpc != network:
			return fmt.Errorf("InvalidParameter: %s and %s belong to different networks", c.ID, other.ID)
		}
		network = vpc
	}
	return checkPrincipals(c)
}

// vpcOf returns the network that a resource is in; empty for one that is in none, or between two.
func vpcOf(st *store.Store, r *store.Resource) string {
	switch r.Type {
	case vpcType:
		return r.ID
	case peeringType:
		return ""
	}
	if subnet := st.Get(subnetType, r.Region, r.State.String("subnetId")); subnet != nil {
		return subnet.State.String("vpcId")
	}
	return r.State.String("vpcId")
}

// having returns the resources of a type in the call's region that have a value under a property.
func having(c *schema.Call, token, property, value string) []*store.Resource {
	return slices.DeleteFunc(c.Store.List(token, c.Region), func(r *store.Resource) bool {
		return r.State.String(property) != value
	})
}
