package pending

// doctl finds by name in a list.
func doctl(list string) lookup {
	return lookup{Look: "doctl " + list + " --format ID,Name --no-header | grep ' {name}$'"}
}

// byKey are the arguments of the functions that filter a list.
var byKey = map[string]any{"filters": []any{map[string]any{"key": "name", "values": []any{"{name}"}}}}

var _ = register(map[string]lookup{
	"digitalocean:index/vpc:Vpc": doctl("vpcs list").by("digitalocean:index/getVpc:getVpc", "id", named),
	"digitalocean:index/vpcPeering:VpcPeering": doctl("vpcs peerings list").
		by("digitalocean:index/getVpcPeering:getVpcPeering", "id", named),
	"digitalocean:index/firewall:Firewall": doctl("compute firewall list"),
	"digitalocean:index/loadBalancer:LoadBalancer": doctl("compute load-balancer list").schema(1).
		by("digitalocean:index/getLoadBalancer:getLoadBalancer", "id", named),
	"digitalocean:index/sshKey:SshKey": doctl("compute ssh-key list").
		by("digitalocean:index/getSshKeys:getSshKeys", "sshKeys.id", byKey),
	"digitalocean:index/customImage:CustomImage": doctl("compute image list-user"),
	"digitalocean:index/droplet:Droplet": doctl("compute droplet list").schema(1).
		by("digitalocean:index/getDroplets:getDroplets", "droplets.id", byKey),
	"digitalocean:index/tag:Tag": lookup{Look: "doctl compute tag get {name} --format Name --no-header"}.called(),
})
