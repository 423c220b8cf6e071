// Package digitalocean is the simulated DigitalOcean: schema.json has the types that the program uses, as the
// DigitalOcean provider declares them, and how they refer to each other. The Go files have the rules by which the cloud
// refuses.
//
// Which inputs are required, computed or force a replacement is read in the provider's sources:
// https://github.com/digitalocean/terraform-provider-digitalocean/tree/main/digitalocean
package digitalocean

import (
	"cmp"
	_ "embed"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/inferadb/infra/simulator/conditions"
	"github.com/inferadb/infra/simulator/releases"
	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
)

// The types that have rules, or through which packets pass.
const (
	dropletType      = "digitalocean:index/droplet:Droplet"
	firewallType     = "digitalocean:index/firewall:Firewall"
	imageType        = "digitalocean:index/customImage:CustomImage"
	loadBalancerType = "digitalocean:index/loadBalancer:LoadBalancer"
	peeringType      = "digitalocean:index/vpcPeering:VpcPeering"
	sshKeyType       = "digitalocean:index/sshKey:SshKey"
	vpcType          = "digitalocean:index/vpc:Vpc"
)

//go:embed schema.json
var schemaJSON []byte

// Provider returns what the simulated DigitalOcean serves.
func Provider() *schema.Provider { return served() }

var served = sync.OnceValue(func() *schema.Provider {
	p := schema.Load("digitalocean", schemaJSON, behaviors, functions)
	p.Connect = connect
	return p
})

// behaviors are what the cloud does with its types beyond their schema.
var behaviors = map[string]schema.Behavior{
	dropletType:      {Create: createDroplet, Update: updateDroplet, Delete: shutDown},
	firewallType:     {Check: checkFirewall},
	imageType:        {Create: createImage, Update: keepTags},
	loadBalancerType: {Create: createLoadBalancer},
	peeringType:      {Create: createPeering, Update: createPeering},
	vpcType:          {Create: createVPC, Delete: deleteVPC},
}

// functions answer the data sources.
var functions = map[string]schema.Invoke{
	"digitalocean:index/getDroplets:getDroplets":         list(dropletType, "droplets"),
	"digitalocean:index/getLoadBalancer:getLoadBalancer": getLoadBalancer,
	"digitalocean:index/getSshKeys:getSshKeys":           list(sshKeyType, "sshKeys"),
	"digitalocean:index/getTag:getTag":                   getTag,
	"digitalocean:index/getVpc:getVpc":                   getVPC,
	"digitalocean:index/getVpcPeering:getVpcPeering":     getPeering,
}

// regions accept new resources: https://docs.digitalocean.com/platform/regional-availability/
var regions = []string{"nyc1", "nyc3", "sfo3", "ams3", "sgp1", "lon1", "fra1", "tor1", "blr1", "syd1", "atl1"}

// connect refuses closed regions, and what refers to a VPC of another region.
func connect(c *schema.Call, found []*store.Resource) error {
	region := c.State.String("region")
	if region != "" && !slices.Contains(regions, region) {
		return fmt.Errorf("422 (unprocessable_entity) %q is not a region that takes new resources", region)
	}
	for _, other := range found {
		if other.Type == vpcType && other.State["region"] != region && c.Token != peeringType {
			return fmt.Errorf("422 (unprocessable_entity) the VPC %s is in %s, not in %s", other.ID,
				other.State["region"], region)
		}
	}
	return nil
}

// reserved ranges: https://docs.digitalocean.com/products/networking/vpc/details/limits/
var reserved = []netip.Prefix{
	netip.MustParsePrefix("10.244.0.0/16"), netip.MustParsePrefix("10.245.0.0/16"),
	netip.MustParsePrefix("10.246.0.0/24"), netip.MustParsePrefix("10.229.0.0/16"),
}

func createVPC(c *schema.Call) error {
	if !c.State.Has("ipRange") {
		c.State["ipRange"] = fmt.Sprintf("10.%d.0.0/20", 116+c.Store.Count("vpc range"))
	}
	text, others := c.State.String("ipRange"), c.Store.List(vpcType, "")
	prefix, err := netip.ParsePrefix(text)
	if err != nil || prefix != prefix.Masked() || !prefix.Addr().IsPrivate() ||
		prefix.Bits() < 16 || prefix.Bits() > 28 ||
		slices.ContainsFunc(append(slices.Clone(reserved), reservedIn[c.State.String("region")]), prefix.Overlaps) ||
		slices.ContainsFunc(others, func(r *store.Resource) bool { return prefix.Overlaps(rangeOf(r)) }) {
		return fmt.Errorf("422 (unprocessable_entity) ip_range %s is not a private network of /16 to /28 that "+
			"overlaps neither another VPC network in your account nor a range that DigitalOcean reserves", text)
	}
	// The first VPC of a region becomes its default: https://github.com/digitalocean/godo/issues/337
	c.Stays = !slices.ContainsFunc(others, func(r *store.Resource) bool {
		return r.State["region"] == c.State["region"]
	})
	c.State["default"] = c.Stays
	return nil
}

func rangeOf(vpc *store.Resource) netip.Prefix {
	return netip.MustParsePrefix(vpc.State.String("ipRange"))
}

// deleteVPC follows the provider, which asks again for as long as the operation may take, because members linger after
// their deletion:
// https://github.com/digitalocean/terraform-provider-digitalocean/blob/v2.55.0/digitalocean/vpc/resource_vpc.go
func deleteVPC(c *schema.Call) error {
	patience := cmp.Or(c.Timeout, 2*time.Minute)
	if c.State.Bool("default") {
		return fmt.Errorf("DELETE https://api.digitalocean.com/v2/vpcs/%s: 403 Can not delete default VPCs; tried "+
			"for %s", c.ID, patience)
	}
	if conditions.Duration(conditions.Lingering) > patience {
		return fmt.Errorf("409 (conflict) Can not delete VPC with members")
	}
	return nil
}

// freeAddress returns the lowest address of a VPC that nothing has: the first is the network's own, the second the
// gateway's.
func freeAddress(c *schema.Call) (string, error) {
	taken := map[string]bool{}
	for _, r := range c.Store.Select(func(r *store.Resource) bool { return r.Provider == "digitalocean" }) {
		taken[r.State.String("ipv4AddressPrivate")], taken[r.State.String("ip")] = true, true
	}
	vpc, err := c.Find(vpcType, c.State.String("vpcUuid"))
	if err != nil {
		return "", err
	}
	prefix := rangeOf(vpc)
	for address := prefix.Addr().Next().Next(); prefix.Contains(address.Next()); address = address.Next() {
		if !taken[address.String()] {
			return address.String(), nil
		}
	}
	return "", fmt.Errorf("422 (unprocessable_entity) the VPC %s has no free address", vpc.ID)
}

func createLoadBalancer(c *schema.Call) (err error) {
	c.State["ip"], err = freeAddress(c)
	return err
}

var portRange = regexp.MustCompile(`^(\d{1,5})(-(\d{1,5}))?$`)

// ports returns the first and the last port of a range; 0 if the text is none.
func ports(text string) (low, high int) {
	if text == "all" {
		return 1, 65535
	}
	parts := portRange.FindStringSubmatch(text)
	if parts == nil {
		return 0, 0
	}
	low, _ = strconv.Atoi(parts[1])
	high, _ = strconv.Atoi(cmp.Or(parts[3], parts[1]))
	return low, high
}

// checkFirewall knows the provider's check of ports, and the limit of rules:
// https://docs.digitalocean.com/products/networking/firewalls/details/limits/
func checkFirewall(c *schema.Call) []schema.Problem {
	rules := append(c.Inputs.Objects("inboundRules"), c.Inputs.Objects("outboundRules")...)
	if len(rules) > 50 {
		return schema.Refuse("inboundRules", "%d rules, at most 50 are allowed", len(rules))
	}
	for _, rule := range rules {
		low, _ := ports(rule.String("portRange"))
		if rule.String("protocol") != "icmp" && low == 0 && (!rule.Has("portRange") || rule.Known("portRange")) {
			return schema.Refuse("inboundRules", "portRange is required if protocol is tcp or udp")
		}
	}
	return nil
}

// keepTags follows the provider, which reports an update and does not change the tags.
// https://github.com/digitalocean/terraform-provider-digitalocean/blob/v2.59.0/digitalocean/image/resource_custom_image.go
func keepTags(c *schema.Call) error {
	before := c.Store.Get(imageType, "", c.ID)
	c.Inputs["tags"], c.State["tags"] = before.Inputs["tags"], before.State["tags"]
	return nil
}

// factoryURL is where Talos' Image Factory serves the image for DigitalOcean, which only runs amd64:
// https://docs.siderolabs.com/talos/v1.13/platform-specific-installations/cloud-platforms/digitalocean
var factoryURL = regexp.MustCompile(
	`^https://factory\.talos\.dev/image/[0-9a-f]{64}/v1\.(\d+)\.(\d+)/digital-ocean-amd64\.raw\.gz$`)

func createImage(c *schema.Call) error {
	url, minor, patch := c.State.String("url"), -1, -1
	if match := factoryURL.FindStringSubmatch(url); match != nil {
		minor, _ = strconv.Atoi(match[1])
		patch, _ = strconv.Atoi(match[2])
	}
	if strings.HasPrefix(url, "https://factory.talos.dev/") && !releases.Exists(minor, patch) {
		return fmt.Errorf("Error waiting for image (%s) to become ready: the import failed: 404 at %s", c.ID, url)
	}
	id, err := strconv.ParseFloat(c.ID, 64)
	c.State["imageId"] = id
	return err
}
