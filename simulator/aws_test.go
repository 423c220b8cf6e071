package simulator

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/inferadb/infra/simulator/aws"
	"github.com/inferadb/infra/simulator/store"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// onAWS is a network with all that a machine needs: a public subnet with a NAT gateway, a private one in the same zone,
// another private one.
type onAWS struct {
	*harness
	vpc, gateway, public, private, other, controlPlanes, workers, profile string
}

const talosOnAWS, anyTrust = "ami-0aa64000000000001", `{"Version":"2012-10-17","Statement":[]}`

func newAWS(t *testing.T) onAWS {
	t.Helper()
	p := onAWS{harness: newHarness(t, aws.Provider(), props{"region": "us-east-1"})}
	p.vpc = p.create("Vpc", "network", props{"cidrBlock": "10.0.0.0/16", "enableDnsHostnames": true})
	p.gateway = p.create("InternetGateway", "network", props{"vpcId": p.vpc})
	subnet := func(name, cidr, zone string) string {
		return p.create("Subnet", name, props{"vpcId": p.vpc, "cidrBlock": cidr, "availabilityZone": zone})
	}
	p.public = subnet("public", "10.0.0.0/20", "us-east-1a")
	p.private, p.other = subnet("private", "10.0.16.0/20", "us-east-1a"), subnet("other", "10.0.32.0/20", "us-east-1b")
	nat := p.create("NatGateway", "nat", props{"subnetId": p.public,
		"allocationId": p.create("Eip", "nat", props{"domain": "vpc"})})
	p.route("public", props{"gatewayId": p.gateway}, p.public)
	p.route("private", props{"natGatewayId": nat}, p.private, p.other)
	p.controlPlanes = p.create("SecurityGroup", "control-planes", props{"vpcId": p.vpc})
	p.workers = p.create("SecurityGroup", "workers", props{"vpcId": p.vpc})
	for _, group := range []string{p.controlPlanes, p.workers} {
		p.create("SecurityGroupEgressRule", group, props{"securityGroupId": group, "ipProtocol": "-1",
			"cidrIpv4": "0.0.0.0/0"})
	}
	p.profile = p.create("InstanceProfile", "node", props{"role": p.create("Role", "node",
		props{"assumeRolePolicy": anyTrust})})
	return p
}

func (p onAWS) route(name string, target props, subnets ...string) {
	table := p.create("RouteTable", name, props{"vpcId": p.vpc})
	p.create("Route", name, target.With(props{"routeTableId": table, "destinationCidrBlock": "0.0.0.0/0"}))
	for _, subnet := range subnets {
		p.create("RouteTableAssociation", subnet, props{"routeTableId": table, "subnetId": subnet})
	}
}

// machine are the inputs of an instance with a network interface of its own.
func (p onAWS) machine(subnet, group string) props {
	nic := p.create("NetworkInterface", "machine", props{"subnetId": subnet, "securityGroups": []any{group}})
	return props{
		"ami": talosOnAWS, "instanceType": "t4g.medium", "iamInstanceProfile": p.profile, "userDataBase64": "aGVsbG8=",
		"networkInterfaces": []any{map[string]any{"deviceIndex": 0, "networkInterfaceId": nic}},
	}
}

// TestAWSRefuses makes the mistakes that a program could make.
func TestAWSRefuses(t *testing.T) {
	p := newAWS(t)
	far := p.create("Vpc", "far", props{"cidrBlock": "10.9.0.0/16"})
	stranger := p.create("SecurityGroup", "stranger", props{"vpcId": far})
	subnet := props{"vpcId": p.vpc, "cidrBlock": "10.0.64.0/20", "availabilityZone": "us-east-1a"}
	rule := props{"securityGroupId": p.workers, "ipProtocol": "tcp", "fromPort": 443, "toPort": 443,
		"cidrIpv4": "10.0.0.0/8"}
	loadBalancer := props{"internal": true, "loadBalancerType": "network", "subnets": []any{p.private}}
	machine := p.machine(p.private, p.workers)
	nobody := `{"Statement":{"Principal":{"AWS":"arn:aws:iam::123456789012:role/nobody"}}}`
	p.create("SecurityGroupIngressRule", "first", rule)
	p.create("Instance", "first", machine)
	fresh := func(change props) props { return p.machine(p.private, p.workers).With(change) }
	p.refuses(
		mistake{"Vpc", props{"cidrBlok": "10.0.0.0/16"}, "cidrBlok: no such property"},
		mistake{"Vpc", props{"cidrBlock": "10.1.0.0/16", "arn": "mine"}, "arn: is computed"},
		mistake{"Vpc", props{"cidrBlock": true}, "cidrBlock: is a boolean, expected string"},
		mistake{"Vpc", props{"cidrBlock": "10.0.0.0/8"}, "InvalidVpc.Range"},
		mistake{"Vpc", props{"cidrBlock": "10.1.0.0/16", "tags": map[string]any{"owner": "a,b"}}, "AWS does not allow"},
		mistake{"Subnet", subnet.With(props{"vpcId": nil}), "vpcId: is required and missing"},
		mistake{"Subnet", subnet.With(props{"cidrBlock": "10.1.0.0/20"}), "InvalidSubnet.Range"},
		mistake{"Subnet", subnet.With(props{"cidrBlock": "10.0.8.0/24"}), "InvalidSubnet.Conflict"},
		mistake{"Subnet", subnet.With(props{"availabilityZone": "us-east-1z"}), "availability zones"},
		mistake{"Subnet", subnet.With(props{"vpcId": "vpc-0"}), "InvalidVpcID.NotFound"},
		mistake{"InternetGateway", props{"vpcId": p.vpc}, "Resource.AlreadyAssociated"},
		mistake{"NatGateway", props{"subnetId": p.public}, "MissingParameter"},
		mistake{"Route", props{"routeTableId": "rtb-0", "destinationCidrBlock": "0.0.0.0/0", "gatewayId": p.gateway,
			"natGatewayId": "nat-0"}, "exactly one of"},
		mistake{"SecurityGroupIngressRule", rule, "InvalidPermission.Duplicate"},
		mistake{"SecurityGroupIngressRule", rule.With(props{"cidrIpv4": nil}), "exactly one of"},
		mistake{"SecurityGroupIngressRule", rule.With(props{"ipProtocol": "-1"}), "invalid port range"},
		mistake{"SecurityGroupIngressRule", rule.With(props{"fromPort": 444}), "invalid port range"},
		mistake{"SecurityGroupIngressRule", rule.With(props{"cidrIpv4": nil, "referencedSecurityGroupId": stranger}),
			"belong to different networks"},
		mistake{"SecurityGroup", props{"vpcId": far, "name": "sg"}.With(props{"description": "the cloud's"}), "description: "},
		mistake{"Instance", machine, "InvalidNetworkInterface.InUse"},
		mistake{"Instance", fresh(props{"instanceType": "t3.medium"}), "The architecture 'x86_64'"},
		mistake{"Instance", fresh(props{"instanceType": "t4g.enormous"}), "InstanceType"},
		mistake{"Instance", fresh(props{"ami": "ami-0"}), "InvalidAMIID.NotFound"},
		mistake{"Instance", fresh(props{"iamInstanceProfile": "nobody"}), "Invalid IAM Instance Profile name"},
		mistake{"Instance", fresh(props{"rootBlockDevice": map[string]any{"volumeSize": 8}}), "smaller than the image"},
		mistake{"Instance", fresh(props{"rootBlockDevice": map[string]any{"encrypted": true, "kmsKeyId": "x"}}),
			"NotFoundException"},
		mistake{"Instance", fresh(props{"userDataBase64": base64.StdEncoding.EncodeToString(make([]byte, 16385))}),
			"User data is limited to 16384 bytes"},
		mistake{"LoadBalancer", loadBalancer.With(props{"name": strings.Repeat("x", 33)}), "longer than 32 characters"},
		mistake{"LoadBalancer", loadBalancer.With(props{"subnets": []any{p.private, p.public}}),
			"multiple subnets in the same Availability Zone"},
		mistake{"TargetGroup", props{"port": 65536}, "port: is 65536"},
		mistake{"Role", props{"assumeRolePolicy": "{"}, "MalformedPolicyDocument"},
		mistake{"Role", props{"assumeRolePolicy": nobody}, "Invalid principal in policy"},
		mistake{"InstanceProfile", props{"role": "nobody"}, "NoSuchEntity"},
		mistake{"BucketVersioningV2", props{"bucket": "none", "versioningConfiguration": map[string]any{
			"status": "Enabled"}}, "NoSuchBucket"},
	)
}

// TestAWSDeletes takes away what others still need.
func TestAWSDeletes(t *testing.T) {
	p := newAWS(t)
	machine := p.create("Instance", "machine", p.machine(p.private, p.controlPlanes))
	loadBalancer := p.create("LoadBalancer", "api", props{"internal": true, "loadBalancerType": "network",
		"subnets": []any{p.other}, "enableDeletionProtection": true})
	p.create("BucketV2", "state", props{"bucket": "state"})
	p.within(func(st *store.Store) { require.NoError(t, aws.SetObjectCount(st, "state", 2)) })
	for kind, c := range map[string][2]string{
		"Vpc": {p.vpc, "DependencyViolation"}, "Subnet": {p.private, "DependencyViolation"},
		"SecurityGroup":   {p.controlPlanes, "DependencyViolation"},
		"InternetGateway": {p.gateway, "mapped public address"},
		"LoadBalancer":    {loadBalancer, "deletion protection is enabled"},
		"BucketV2":        {"state", "BucketNotEmpty"},
	} {
		assert.ErrorContains(t, p.remove(kind, c[0]), c[1], kind)
	}
	require.NoError(t, p.remove("Instance", machine))
	account := p.create("EncryptionByDefault", "account", props{})
	assert.ErrorContains(t, p.remove("EncryptionByDefault", account), "retain it")
}

// TestAWSReplaces changes one input after the other: some replace the resource, the others do not.
func TestAWSReplaces(t *testing.T) {
	p := newAWS(t)
	loadBalancer := props{"internal": true, "loadBalancerType": "network", "subnets": []any{p.private, p.other},
		"securityGroups": []any{p.workers}}
	targets := props{"port": 6443, "protocol": "TCP", "vpcId": p.vpc}
	later := resource.Computed{Element: resource.NewStringProperty("")}
	for name, c := range map[string]struct {
		kind           string
		before, change props
		changes        bool
		replaces       []string
	}{
		"nothing":            {"Instance", nil, props{}, false, nil},
		"type in place":      {"Instance", nil, props{"instanceType": "t4g.large"}, true, nil},
		"image":              {"Instance", nil, props{"ami": "ami-0"}, true, []string{"ami"}},
		"user data in place": {"Instance", nil, props{"userDataBase64": "eA=="}, true, nil},
		"tags":               {"Instance", nil, props{"tags": map[string]any{"a": "b"}}, true, nil},
		"a default":          {"TargetGroup", targets, props{"deregistrationDelay": 300}, false, nil},
		"target port":        {"TargetGroup", targets, props{"port": 6444}, true, []string{"port"}},
		"one subnet less":    {"LoadBalancer", loadBalancer, props{"subnets": []any{p.private}}, true, []string{"subnets"}},
		"a subnet not known": {"LoadBalancer", loadBalancer, props{"subnets": []any{p.private, later}}, true, nil},
		"no security group": {"LoadBalancer", loadBalancer, props{"securityGroups": []any{}}, true,
			[]string{"securityGroups"}},
		"order of a set": {"LoadBalancer", loadBalancer, props{"subnets": []any{p.other, p.private}}, false, nil},
	} {
		if c.before == nil {
			c.before = p.machine(p.private, p.workers)
		}
		id := p.create(c.kind, strings.ReplaceAll(name, " ", "-"), c.before)
		response := p.diff(c.kind, id, c.before.With(c.change))
		assert.Equal(t, c.changes, len(response.Diffs) > 0, "%s: %v", name, response.Diffs)
		assert.Equal(t, c.replaces, response.Replaces, name)
	}
}

// pool are the inputs of a scaling group with a mixed policy.
func (p onAWS) pool(template, version string, types ...string) props {
	var overrides []any
	for _, machine := range types {
		overrides = append(overrides, map[string]any{"instanceType": machine})
	}
	return props{
		"name": "pool", "minSize": 4, "maxSize": 8, "vpcZoneIdentifiers": []any{p.private, p.other},
		"instanceRefresh": map[string]any{"strategy": "Rolling"},
		"mixedInstancesPolicy": map[string]any{
			"instancesDistribution": map[string]any{"onDemandBaseCapacity": 1, "onDemandPercentageAboveBaseCapacity": 0,
				"spotAllocationStrategy": "capacity-optimized"},
			"launchTemplate": map[string]any{"overrides": overrides, "launchTemplateSpecification": map[string]any{
				"launchTemplateId": template, "version": version}},
		},
	}
}

func (p onAWS) template(userData string) props {
	return props{"name": "pool", "imageId": talosOnAWS, "instanceType": "t4g.medium", "userData": userData,
		"networkInterfaces": []any{map[string]any{"deviceIndex": 0, "securityGroups": []any{p.workers}}}}
}

// TestAWSGroups: a group starts machines, buys them by its policy, follows its bounds, replaces what is lost, and all
// of them for another template.
func TestAWSGroups(t *testing.T) {
	t.Setenv("SIMULATOR_OUT_OF_STOCK", "us-east-1b/t4g.medium")
	p := newAWS(t)
	template := p.create("LaunchTemplate", "pool", p.template("aGVsbG8="))
	group := p.create("Group", "pool", p.pool(template, "1", "t4g.medium", "m6g.large"))
	assert.Equal(t, map[string]int{"": 1, "spot": 3}, p.census("Instance", "instanceLifecycle"))
	assert.Equal(t, map[string]int{p.private: 2, p.other: 2}, p.census("Instance", "subnetId"))
	p.mustUpdate("Group", group, p.pool(template, "1", "t4g.medium", "m6g.large").With(props{"minSize": 6}))
	assert.Equal(t, 6, total(p.census("Instance", "subnetId")), "a higher minimum raises the group")
	p.within(func(st *store.Store) { require.NoError(t, aws.Terminate(st, p.first(st, "Instance"))) })
	assert.Equal(t, 6, total(p.census("Instance", "subnetId")), "what is lost is replaced")

	p.mustUpdate("LaunchTemplate", template, p.template("d29ybGQ="))
	assert.Equal(t, map[string]int{"aGVsbG8=": 6}, p.census("Instance", "userDataBase64"), "a version changes no machine")
	renewed, spelled := p.pool(template, "2", "t4g.medium", "m6g.large"), p.pool(template, "1", "t4g.medium", "m6g.large")
	t.Setenv("SIMULATOR_DENIED_ACTIONS", "autoscaling:StartInstanceRefresh")
	spelled["mixedInstancesPolicy"].(map[string]any)["instancesDistribution"].(map[string]any)["spotInstancePools"] = 0
	assert.NoError(t, p.updated("Group", group, spelled), "to give what the state has already starts no refresh")
	assert.ErrorContains(t, p.updated("Group", group, renewed), "not authorized to perform: autoscaling:StartInstanceRefresh")
	t.Setenv("SIMULATOR_DENIED_ACTIONS", "")
	p.mustUpdate("Group", group, renewed)
	assert.Equal(t, map[string]int{"aGVsbG8=": 6}, p.census("Instance", "userDataBase64"), "the group has the version already")
	p.mustUpdate("LaunchTemplate", template, p.template("aGk="))
	p.mustUpdate("Group", group, p.pool(template, "3", "t4g.medium"))
	assert.Equal(t, map[string]int{"aGk=": 6}, p.census("Instance", "userDataBase64"), "a refresh replaces every machine")

	lowest := p.pool(template, "3", "t4g.medium")
	lowest["mixedInstancesPolicy"].(map[string]any)["instancesDistribution"] = map[string]any{
		"spotAllocationStrategy": "lowest-price"}
	p.mustUpdate("Group", group, lowest)
	assert.ErrorContains(t, p.updated("Group", group, p.pool(template, "3", "t4g.medium")),
		"SpotInstancePools option is only available")
	require.NoError(t, p.remove("Group", group))
	assert.Empty(t, p.census("Instance", "subnetId"), "a deleted group ends its machines")
}

// TestAWSGroupsWithoutRoom: a group that does not get its machines exists all the same, and goes on trying. Only an
// update of its size waits for them. A roll takes no machine away before it has another.
func TestAWSGroupsWithoutRoom(t *testing.T) {
	p := newAWS(t)
	template := p.create("LaunchTemplate", "pool", p.template("aGVsbG8="))
	pool := p.pool(template, "1", "t4g.medium")
	t.Setenv("SIMULATOR_QUOTAS", "aws-vcpus=0,aws-spot-vcpus=0")
	_, _, err := p.try("Group", "pool", pool)
	require.ErrorContains(t, err, "Could not launch Instances. VcpuLimitExceeded")
	p.lookUp("getCallerIdentity", props{})
	assert.Empty(t, p.census("Instance", "subnetId"))
	t.Setenv("SIMULATOR_QUOTAS", "")
	p.lookUp("getCallerIdentity", props{})
	assert.Equal(t, 4, total(p.census("Instance", "subnetId")), "it has them as soon as there is room")

	pool = pool.With(props{"name": "other"})
	group := p.create("Group", "other", pool)
	p.mustUpdate("LaunchTemplate", template, p.template("d29ybGQ="))
	t.Setenv("SIMULATOR_OUT_OF_STOCK", "us-east-1a,us-east-1b")
	renewed := p.pool(template, "2", "t4g.medium").With(props{"name": "other"})
	p.mustUpdate("Group", group, renewed)
	assert.Equal(t, map[string]int{"aGVsbG8=": 8}, p.census("Instance", "userDataBase64"))
	assert.ErrorContains(t, p.updated("Group", group, renewed.With(props{"minSize": 6})), "capacity satisfied")
}

// TestAWSAccounts shows what an account does not allow: a quota, a new resource that others do not know yet, tags.
func TestAWSAccounts(t *testing.T) {
	p := newAWS(t)
	tagged := p.machine(p.private, p.workers).With(props{"tags": map[string]any{"kubernetes.io/cluster/c": "owned"}})
	for condition, c := range map[string]struct {
		value string
		m     mistake
	}{
		"SIMULATOR_QUOTAS":        {"aws-vcpus=1", mistake{"Instance", tagged, "VcpuLimitExceeded"}},
		"SIMULATOR_OUT_OF_STOCK":  {"us-east-1a", mistake{"Instance", tagged, "InsufficientInstanceCapacity"}},
		"SIMULATOR_METADATA_TAGS": {"enabled", mistake{"Instance", tagged, "is not a valid tag key"}},
		"SIMULATOR_REQUIRED_TAGS": {"owner", mistake{"Instance", tagged, "service control policy (no tag owner)"}},
		"SIMULATOR_ZONES": {"us-east-1b", mistake{"Subnet", props{"vpcId": p.vpc, "cidrBlock": "10.0.64.0/20",
			"availabilityZone": "us-east-1a"}, "availability zones: [us-east-1b]"}},
	} {
		t.Setenv(condition, c.value)
		p.refuses(c.m)
		t.Setenv(condition, "")
	}
	t.Setenv("SIMULATOR_PROPAGATION", "200ms")
	vpc := p.create("Vpc", "late", props{"cidrBlock": "10.7.0.0/16"})
	p.create("InternetGateway", "in time", props{"vpcId": vpc})
	t.Setenv("SIMULATOR_PROPAGATION", "1h")
	p.refuses(mistake{"SecurityGroup", props{"vpcId": vpc}, "InvalidVpcID.NotFound"})
}
