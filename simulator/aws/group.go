package aws

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/inferadb/infra/simulator/conditions"
	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
)

// Keys of a state that only the store knows.
const (
	// versionsKey are a launch template's versions, the first being number 1.
	versionsKey = "__versions"
	// groupKey is the group that started a machine, and startedKey a number that grows with each start.
	groupKey   = "__group"
	startedKey = "__started"
)

// versioned returns the properties of a launch template that its versions consist of:
// https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/internal/service/ec2/ec2_launch_template.go
// (updateKeys)
func versioned(inputs store.Values) map[string]any {
	version := inputs.Clone()
	for _, name := range []string{"name", "tags", "tagsAll", "updateDefaultVersion", "defaultVersion"} {
		delete(version, name)
	}
	return version
}

func updateTemplate(c *schema.Call) error {
	versions, _ := c.State[versionsKey].([]any)
	if len(versions) == 0 || !reflect.DeepEqual(versioned(c.Old), versioned(c.Inputs)) {
		versions = append(slices.Clone(versions), versioned(c.Inputs))
	}
	c.State[versionsKey], c.State["latestVersion"] = versions, float64(len(versions))
	return nil
}

// group is an Auto Scaling group at work: it starts and ends machines in the store.
type group struct {
	call *schema.Call
	// template is the launch template's version that new machines start from; types are those that they may have.
	template store.Values
	version  string
	types    []string
	// mixed is how the group buys spot machines; empty if it does not.
	mixed store.Values
}

// setSpotPools follows the provider: if the number of spot pools is not given, it sends the one that it knows, and no
// number for 0. The service chooses among 2 pools, and has a number only for this strategy.
// https://github.com/hashicorp/terraform-provider-aws/issues/13495
func setSpotPools(c *schema.Call) error {
	policy := c.State.Object("mixedInstancesPolicy").Clone()
	distribution := policy.Object("instancesDistribution")
	if distribution == nil {
		return nil
	}
	pools := distribution.Int("spotInstancePools")
	if existing := c.Store.Get(groupType, c.Region, c.ID); existing != nil && !distribution.Has("spotInstancePools") {
		before := existing.State.Object("mixedInstancesPolicy").Object("instancesDistribution")
		pools = before.Int("spotInstancePools")
	}
	if strategy := distribution.String("spotAllocationStrategy"); strategy == "lowest-price" || strategy == "" {
		pools = cmp.Or(pools, 2)
	} else if pools != 0 {
		return fmt.Errorf("ValidationError: SpotInstancePools option is only available with the lowest-price " +
			"allocation strategy")
	}
	distribution["spotInstancePools"] = float64(pools)
	c.State["mixedInstancesPolicy"] = map[string]any(policy)
	return nil
}

// unfinished is an error after which the group has its new settings.
type unfinished struct{ error }

// Done reports that the settings stay changed.
func (unfinished) Done() bool { return true }

func updateGroup(c *schema.Call) error {
	if err := setSpotPools(c); err != nil {
		return err
	}
	g, err := newGroup(c)
	if err != nil {
		return err
	}
	low, high, desired := c.State.Int("minSize"), c.State.Int("maxSize"), c.State.Int("desiredCapacity")
	// A desired capacity that the update does not change follows the new bounds by itself:
	// https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_UpdateAutoScalingGroup.html
	changed := c.Inputs.Int("desiredCapacity") != c.Old.Int("desiredCapacity")
	if low > high || c.Inputs.Has("desiredCapacity") && changed && (desired < low || desired > high) {
		return fmt.Errorf("ValidationError: Desired capacity:%d must be between the specified min size:%d and max "+
			"size:%d", desired, low, high)
	}
	desired = min(max(desired, low), high)
	c.State["desiredCapacity"] = float64(desired)
	if err := g.scale(desired); err != nil {
		return g.capacityError(err)
	}
	if !c.Inputs.Has("instanceRefresh") || len(c.Old) == 0 || !g.refreshes() {
		return nil
	}
	const start = "autoscaling:StartInstanceRefresh"
	// The provider asks for it after it has changed the group:
	// https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/internal/service/autoscaling/group.go
	if slices.Contains(conditions.Listed(conditions.DeniedActions), start) {
		return unfinished{fmt.Errorf("AccessDenied: User is not authorized to perform: %s", start)}
	}
	return g.refresh()
}

// capacityError returns what the provider says of a group that does not get its machines: it waits for them when the
// group is new or is given another size, and not otherwise. The group exists all the same, and goes on trying.
// https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/internal/service/autoscaling/group.go
// (waitGroupCapacitySatisfied)
// https://docs.aws.amazon.com/autoscaling/ec2/userguide/ts-as-capacity.html
func (g *group) capacityError(err error) error {
	c := g.call
	waits := len(c.Old) == 0 || slices.ContainsFunc([]string{"minSize", "desiredCapacity"}, func(name string) bool {
		return c.Old.Int(name) != c.Inputs.Int(name)
	})
	switch {
	case !conditions.IsExhausted(err):
		return err
	case !waits:
		return nil
	}
	return unfinished{fmt.Errorf("waiting for Auto Scaling Group (%s) capacity satisfied: scaling activity (%s): "+
		"Failed: Could not launch Instances. %w. Launching EC2 instance failed.", c.ID,
		c.Store.Hash("activity of "+c.ID, 8), err)}
}

// refresh replaces every machine of the group, each once a new one runs. It stops while there is no room for another
// machine; the provider does not wait for its end.
func (g *group) refresh() error {
	for _, member := range members(g.call.Store, g.call.Region, g.call.ID) {
		if err := g.start(); conditions.IsExhausted(err) {
			return nil
		} else if err != nil {
			return err
		}
		g.call.Store.Remove(member)
	}
	return nil
}

// catchUp starts the machines that groups lack: a group goes on trying.
func catchUp(c *schema.Call) (started bool) {
	for _, r := range c.Store.List(groupType, "") {
		has, desired := len(members(c.Store, r.Region, r.ID)), r.State.Int("desiredCapacity")
		if has >= desired {
			continue
		}
		// What stands in the way may still be there, and is no error of the call.
		if g, err := newGroup(c.Provider.CallFor(c.Store, r)); err == nil {
			_ = g.scale(desired)
		}
		started = started || len(members(c.Store, r.Region, r.ID)) > has
	}
	return started
}

// refreshes reports whether the update starts an instance refresh, by the provider's rules:
// https://registry.terraform.io/providers/hashicorp/aws/5.100.0/docs/resources/autoscaling_group#triggers-2
// It asks for changes against the state, and not against the former inputs:
// https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/internal/service/autoscaling/group.go
// (resourceGroupUpdate)
func (g *group) refreshes() bool {
	triggers := []string{"launchTemplate", "mixedInstancesPolicy"}
	if slices.Contains(g.call.Inputs.Object("instanceRefresh").Strings("triggers"), "tag") {
		triggers = append(triggers, "tags")
	}
	return slices.ContainsFunc(triggers, func(name string) bool { return slices.Contains(g.call.Changed, name) })
}

func deleteGroup(c *schema.Call) error {
	for _, member := range members(c.Store, c.Region, c.ID) {
		c.Store.Remove(member)
	}
	return nil
}

// members returns the machines of a group, in the order of their start.
func members(st *store.Store, region, name string) []*store.Resource {
	found := slices.DeleteFunc(st.List(instanceType, region), func(r *store.Resource) bool {
		return r.State.String(groupKey) != name
	})
	slices.SortStableFunc(found, func(a, b *store.Resource) int {
		return a.State.Int(startedKey) - b.State.Int(startedKey)
	})
	return found
}

// newGroup resolves what the group's machines are made from.
func newGroup(c *schema.Call) (*group, error) {
	g := &group{call: c}
	specification := c.State.Object("launchTemplate")
	policy := c.State.Object("mixedInstancesPolicy")
	if len(policy) > 0 {
		specification = policy.Object("launchTemplate").Object("launchTemplateSpecification")
		g.mixed = policy.Object("instancesDistribution")
	}
	id := cmp.Or(specification.String("id"), specification.String("launchTemplateId"))
	template := c.Store.Get(templateType, c.Region, id)
	g.version = specification.String("version")
	number, err := strconv.Atoi(g.version)
	versions, _ := template.State[versionsKey].([]any)
	if err != nil || number < 1 || number > len(versions) {
		return nil, fmt.Errorf("ValidationError: You must use a valid fully-formed launch template. The specified "+
			"launch template version %s does not exist", g.version)
	}
	g.template = versions[number-1].(map[string]any)
	image := g.template.String("imageId")
	for _, override := range policy.Object("launchTemplate").Objects("overrides") {
		if wanted := override.Object("instanceRequirements"); len(wanted) > 0 {
			g.types = append(g.types, typesFor(wanted, c.Region, image)...)
			continue
		}
		g.types = append(g.types, override.String("instanceType"))
	}
	if len(policy) == 0 {
		g.types = []string{g.template.String("instanceType")}
	}
	if len(g.types) == 0 {
		return nil, fmt.Errorf("ValidationError: No instance types satisfy the instance requirements")
	}
	for _, machine := range g.types {
		if err := boots(c.Region, image, machine, 0); err != nil {
			return nil, fmt.Errorf("ValidationError: You must use a valid fully-formed launch template. %w", err)
		}
	}
	return g, g.checkKey()
}

// scale starts or ends machines until the group has as many as desired. The oldest go first.
func (g *group) scale(desired int) error {
	running := members(g.call.Store, g.call.Region, g.call.ID)
	for _, member := range running[:max(0, len(running)-desired)] {
		g.call.Store.Remove(member)
	}
	for n := len(running); n < desired; n++ {
		if err := g.start(); err != nil {
			return err
		}
	}
	return nil
}

// start starts one machine as the template describes it.
func (g *group) start() error {
	c := g.call
	lifecycle, machine := g.buy()
	subnet, machine := g.place(machine)
	state := store.Values{
		"ami": g.template["imageId"], "instanceType": machine, "instanceLifecycle": lifecycle, "subnetId": subnet,
		"userDataBase64": g.template["userData"], "metadataOptions": g.template["metadataOptions"],
		"iamInstanceProfile": g.profile(), "tagsAll": g.memberTags(), "tags": g.memberTags(),
		"launchTemplate": map[string]any{"version": g.version},
		groupKey:         c.ID, startedKey: float64(c.Store.Count("members")),
	}
	for _, nic := range g.template.Objects("networkInterfaces") {
		state["vpcSecurityGroupIds"] = nic["securityGroups"]
		if nic.String("associatePublicIpAddress") == "true" {
			state["publicIp"] = publicAddress(c.Store)
		}
	}
	for _, mapping := range g.template.Objects("blockDeviceMappings") {
		disk := mapping.Object("ebs").Clone()
		disk["encrypted"] = disk.String("encrypted") == "true"
		delete(disk, "deleteOnTermination")
		state["rootBlockDevice"] = map[string]any(disk)
	}
	member := &schema.Call{
		Provider: c.Provider, Type: c.Provider.Resources[instanceType], Store: c.Store, Region: c.Region,
		// The template tags the disks, not the provider.
		Config: store.Values{"defaultTags": map[string]any{"tags": g.templateTags("volume")}},
		Token:  instanceType, URN: "member of " + c.Region + " " + c.ID,
		Name: fmt.Sprintf("%s-%05x", c.ID, state.Int(startedKey)), State: state.Clone(),
	}
	return member.Create(false)
}

// buy returns how the next machine is bought, on demand up to the base and by percentage above, and of which type.
func (g *group) buy() (lifecycle, machine string) {
	running, onDemand := members(g.call.Store, g.call.Region, g.call.ID), 0
	for _, member := range running {
		if member.State.String("instanceLifecycle") == "" {
			onDemand++
		}
	}
	const share = "onDemandPercentageAboveBaseCapacity"
	base := g.mixed.Int("onDemandBaseCapacity")
	above := max(0, len(running)+1-base)
	// AWS rounds up in favor of on demand.
	if !g.mixed.Has(share) || onDemand < base+(above*g.mixed.Int(share)+99)/100 {
		return "", g.types[0]
	}
	// The cloud decides which spot pool has capacity: use the types in turn.
	return "spot", g.types[(len(running)-onDemand)%len(g.types)]
}

// place returns the subnet that has the fewest machines of the group, and the type, among those that are in stock. A
// group that may have several types uses another type before it uses another zone.
func (g *group) place(machine string) (subnet, in string) {
	c, count := g.call, map[string]int{}
	for _, member := range members(c.Store, c.Region, c.ID) {
		count[member.State.String("subnetId")]++
	}
	zone := func(id string) string {
		return c.Store.Get(subnetType, c.Region, id).State.String("availabilityZone")
	}
	subnets := slices.Clone(c.State.Strings("vpcZoneIdentifiers"))
	slices.SortFunc(subnets, func(a, b string) int {
		return cmp.Or(count[a]-count[b], strings.Compare(zone(a), zone(b)))
	})
	for _, id := range subnets {
		for _, candidate := range append([]string{machine}, g.types...) {
			if conditions.InStock(zone(id), candidate) {
				return id, candidate
			}
		}
	}
	return subnets[0], machine
}

// profile returns the name of the instance profile that the group's machines have.
func (g *group) profile() string {
	arn := g.template.Object("iamInstanceProfile").String("arn")
	return arn[strings.LastIndex(arn, "/")+1:]
}

// templateTags returns the tags that the template gives to a kind of resource.
func (g *group) templateTags(resource string) map[string]any {
	tags := map[string]any{}
	for _, specification := range g.template.Objects("tagSpecifications") {
		if specification.String("resourceType") == resource {
			maps.Copy(tags, specification.Object("tags"))
		}
	}
	return tags
}

func (g *group) memberTags() map[string]any {
	tags := map[string]any{"aws:autoscaling:groupName": g.call.ID}
	maps.Copy(tags, g.templateTags("instance"))
	for _, tag := range g.call.State.Objects("tags") {
		if tag.Bool("propagateAtLaunch") {
			tags[tag.String("key")] = tag.String("value")
		}
	}
	return tags
}

// scalingRole is the role by which scaling groups start machines, in every account.
const scalingRole = "arn:aws:iam::" + Account +
	":role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling"

// checkKey looks for the key of the disks of a group's machines. Its policy or a grant must let the groups' own role
// use it: the account's administrators cannot lend it their rights.
// https://docs.aws.amazon.com/autoscaling/ec2/userguide/key-policy-requirements-EBS-encryption.html
func (g *group) checkKey() error {
	for _, mapping := range g.template.Objects("blockDeviceMappings") {
		id := mapping.Object("ebs").String("kmsKeyId")
		if id == "" {
			continue
		}
		key, err := g.call.Find(keyType, id)
		if err != nil {
			return fmt.Errorf("Client.InvalidKMSKey.InvalidState: %w", err)
		}
		granted := slices.ContainsFunc(having(g.call, grantType, "granteePrincipal", scalingRole),
			func(r *store.Resource) bool { return schema.Leads(r.State.String("keyId"), key) })
		if !granted && !allows(key.State.String("policy"), request{action: "kms:CreateGrant", role: scalingRole}) {
			// A group goes on trying.
			return schema.Temporary(fmt.Errorf("Client.InternalError: Client error on launch: "+
				"AWSServiceRoleForAutoScaling may not use the KMS key %s", key.ID))
		}
	}
	return nil
}

// Terminate terminates a machine without the program, as an operator does or the spot market. A group replaces it.
func Terminate(st *store.Store, machine *store.Resource) error {
	if err := Provider().CallFor(st, machine).Delete(machine); err != nil {
		return err
	}
	owner := st.Get(groupType, machine.Region, machine.State.String(groupKey))
	if owner == nil {
		return nil
	}
	g, err := newGroup(Provider().CallFor(st, owner))
	if err != nil {
		return err
	}
	if err := g.scale(owner.State.Int("desiredCapacity")); !conditions.IsExhausted(err) {
		return err
	}
	return nil
}

// Interrupt reclaims a spot machine, as the cloud does. Its group replaces it.
func Interrupt(st *store.Store, machine *store.Resource) error {
	if machine.State.String("instanceLifecycle") != "spot" {
		return fmt.Errorf("%s is not a spot machine; AWS reclaims no others", machine.ID)
	}
	return Terminate(st, machine)
}
