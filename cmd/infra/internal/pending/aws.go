package pending

import (
	"fmt"
	"strings"
)

// tagged finds what EC2 has with the resource's tag Name, by a data source of the provider, if it has one.
func tagged(kind, from, ids string) lookup {
	l := lookup{Look: "aws ec2 describe-tags --region {region} --filters Name=key,Values=Name " +
		"Name=value,Values={tags.Name} " +
		"Name=resource-type,Values=" + kind + " --query 'Tags[].ResourceId' --output text"}
	if from == "" {
		return l
	}
	return l.by(source(from), ids, map[string]any{"filters": []any{filter("tag:Name", "{tags.Name}")}})
}

// filter is one of EC2's.
func filter(name string, values ...any) map[string]any {
	return map[string]any{"name": name, "values": values}
}

// source returns the token of a data source.
func source(path string) string {
	_, name, _ := strings.Cut(path, "/")
	return "aws:" + path + ":" + name
}

// rule finds a rule of a security group.
var rule = tagged("security-group-rule", "vpc/getSecurityGroupRules", "ids")

// aws builds a lookup of a command that prints ids.
func aws(command, query string) lookup {
	service, rest, _ := strings.Cut(command, " ")
	return lookup{Look: fmt.Sprintf("aws %s %s --region {region} --query %q --output text", service, rest, query)}
}

var _ = register(map[string]lookup{
	"aws:ec2/vpc:Vpc":       tagged("vpc", "ec2/getVpcs", "ids"),
	"aws:ec2/subnet:Subnet": tagged("subnet", "ec2/getSubnets", "ids"),
	"aws:ec2/internetGateway:InternetGateway": tagged(
		"internet-gateway",
		"ec2/getInternetGateway",
		"internetGatewayId",
	),
	"aws:ec2/natGateway:NatGateway": tagged(
		"natgateway",
		"",
		"",
	).by(source("ec2/getNatGateways"), "ids", map[string]any{
		// One that was deleted is listed for an hour.
		"filters": []any{filter("tag:Name", "{tags.Name}"), filter("state", "pending", "available")},
	}),
	"aws:ec2/vpcPeeringConnection:VpcPeeringConnection": tagged(
		"vpc-peering-connection",
		"",
		"",
	).by(source("ec2/getVpcPeeringConnections"), "ids", map[string]any{
		"filters": []any{filter("tag:Name", "{tags.Name}"), filter("status-code", "pending-acceptance", "active")},
	}),
	"aws:ec2/vpcPeeringConnectionAccepter:VpcPeeringConnectionAccepter": again("a connection is accepted once"),
	"aws:ec2/eip:Eip":                 tagged("elastic-ip", "ec2/getEips", "allocationIds"),
	"aws:ec2/routeTable:RouteTable":   tagged("route-table", "ec2/getRouteTables", "ids"),
	"aws:ec2/vpcEndpoint:VpcEndpoint": tagged("vpc-endpoint", "ec2/getVpcEndpoint", "id"),
	"aws:ec2/flowLog:FlowLog":         tagged("vpc-flow-log", "", ""),
	"aws:ec2/securityGroup:SecurityGroup": tagged(
		"security-group",
		"ec2/getSecurityGroups",
		"ids",
	),
	"aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule": rule,
	"aws:vpc/securityGroupEgressRule:SecurityGroupEgressRule":   rule,
	"aws:ec2/networkInterface:NetworkInterface": tagged(
		"network-interface",
		"ec2/getNetworkInterfaces",
		"ids",
	),
	"aws:ec2/launchTemplate:LaunchTemplate": tagged(
		"launch-template",
		"ec2/getLaunchTemplate",
		"id",
	),
	"aws:ec2/instance:Instance": aws("ec2 describe-instances --filters Name=tag:Name,Values={tags.Name} "+
		"Name=instance-state-name,Values=pending,running,stopping,stopped", "Reservations[].Instances[].InstanceId").
		by(source("ec2/getInstances"), "ids", map[string]any{"filters": []any{filter("tag:Name", "{tags.Name}")},
			"instanceStateNames": []any{"pending", "running", "stopping", "stopped"}}),
	"aws:ec2/route:Route": {Remove: "aws ec2 delete-route --region {region} --route-table-id {routeTableId} " +
		"--destination-cidr-block {destinationCidrBlock}"},
	"aws:ec2/routeTableAssociation:RouteTableAssociation": aws("ec2 describe-route-tables --filters "+
		"Name=association.subnet-id,Values={subnetId}",
		"RouteTables[].Associations[?SubnetId=='{subnetId}'].RouteTableAssociationId"),
	"aws:lb/loadBalancer:LoadBalancer": aws("elbv2 describe-load-balancers --names {name}",
		"LoadBalancers[].LoadBalancerArn").by(source("lb/getLoadBalancer"), "arn", named),
	"aws:lb/targetGroup:TargetGroup": aws("elbv2 describe-target-groups --names {name}",
		"TargetGroups[].TargetGroupArn").by(source("lb/getTargetGroup"), "arn", named),
	"aws:lb/listener:Listener": aws("elbv2 describe-listeners --load-balancer-arn "+
		"{loadBalancerArn}", "Listeners[].ListenerArn").by(source("lb/getListener"), "arn",
		map[string]any{"loadBalancerArn": "{loadBalancerArn}", "port": "{port}"}),
	"aws:lb/targetGroupAttachment:TargetGroupAttachment": again("a target is registered once"),
	"aws:autoscaling/group:Group": aws("autoscaling describe-auto-scaling-groups --auto-scaling-group-names {name}",
		"AutoScalingGroups[].AutoScalingGroupName").called(),
	"aws:autoscaling/lifecycleHook:LifecycleHook": again(overwrites),
	"aws:autoscaling/policy:Policy":               again(overwrites),
	"aws:cloudwatch/eventRule:EventRule":          aws("events describe-rule --name {name}", "Name").called().schema(1),
	// Pulumi names a target at random, so the next one would be a second, and AWS deletes no rule that has a target.
	// https://github.com/pulumi/pulumi-aws/blob/v6.83.0/provider/resources.go (aws_cloudwatch_event_target)
	"aws:cloudwatch/eventTarget:EventTarget": {Remove: "aws events remove-targets --region {region} --rule {rule} " +
		"--ids {targetId}"},
	"aws:cloudwatch/metricAlarm:MetricAlarm": again(overwrites),
	"aws:cloudwatch/logGroup:LogGroup": aws("logs describe-log-groups --log-group-name-prefix {name}",
		"logGroups[].logGroupName").called(),
	"aws:ebs/encryptionByDefault:EncryptionByDefault": again(overwrites),
	"aws:iam/role:Role": aws("iam get-role --role-name {name}", "Role.RoleName").called(),
	"aws:iam/instanceProfile:InstanceProfile": aws("iam get-instance-profile --instance-profile-name {name}",
		"InstanceProfile.InstanceProfileName").called(),
	"aws:iam/rolePolicy:RolePolicy": {id: "{role}:{name}",
		Look: "aws iam get-role-policy --role-name {role} --policy-name {name} --query PolicyName --output text"},
	"aws:iam/openIdConnectProvider:OpenIdConnectProvider": aws("resourcegroupstaggingapi get-resources "+
		"--resource-type-filters iam:oidc-provider --tag-filters Key=Name,Values={tags.Name}",
		"ResourceTagMappingList[].ResourceARN").
		by(source("iam/getOpenIdConnectProvider"), "arn", map[string]any{"url": "{url}"}),
	"aws:s3/bucketObjectv2:BucketObjectv2": again(overwrites),
	"aws:kms/key:Key": aws("resourcegroupstaggingapi get-resources --resource-type-filters kms:key --tag-filters "+
		"Key=Name,Values={tags.Name}", "ResourceTagMappingList[].ResourceARN").read("the id is what follows key/"),
	"aws:kms/alias:Alias": aws("kms list-aliases", "Aliases[?AliasName=='{name}'].AliasName").called(),
	"aws:kms/grant:Grant": again("a second grant allows nothing more"),
	"aws:route53/zone:Zone": aws("route53 list-hosted-zones-by-name --dns-name {name}",
		"HostedZones[?Name=='{name}.'].Id").
		read("the id is what follows /hostedzone/").
		by(source("route53/getZone"), "zoneId", map[string]any{"name": "{name}", "privateZone": true}),
	"aws:route53/record:Record": {Look: "aws route53 list-resource-record-sets --hosted-zone-id {zoneId} " +
		"--query \"ResourceRecordSets[?Name=='{name}.'].Type\" --output text", id: "{zoneId}_{name}_{type}"},
	"aws:sns/topic:Topic": aws("sns list-topics",
		"Topics[?ends_with(TopicArn, ':{name}')].TopicArn").by(source("sns/getTopic"), "arn", named),
	"aws:sns/topicPolicy:TopicPolicy":             again(overwrites),
	"aws:sns/topicSubscription:TopicSubscription": again("an address is subscribed once"),
	"aws:sqs/queue:Queue": aws("sqs get-queue-url --queue-name {name}", "QueueUrl").
		by(source("sqs/getQueue"), "url", named),
	"aws:sqs/queuePolicy:QueuePolicy": again(overwrites),
})
