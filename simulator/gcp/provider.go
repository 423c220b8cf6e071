// Package gcp is the simulated Google Cloud: schema.json has the types that the program uses, as the Google provider
// declares them, and how they refer to each other. The Go files have the rules by which the cloud refuses.
//
// Which inputs are required, computed or force a replacement is read in the provider's sources:
// https://github.com/hashicorp/terraform-provider-google-beta/tree/v5.42.0/google-beta/services
package gcp

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
)

// Project is the id of the clusters' project, and ProjectNumber its number.
const (
	Project       = "inferadb-simulated"
	ProjectNumber = "123456789012"
	// HostProject shares its networks with Project.
	HostProject = "inferadb-shared"
)

// The types that have rules, or through which packets pass.
const (
	networkType     = "gcp:compute/network:Network"
	peeringType     = "gcp:compute/networkPeering:NetworkPeering"
	subnetworkType  = "gcp:compute/subnetwork:Subnetwork"
	routerType      = "gcp:compute/router:Router"
	natType         = "gcp:compute/routerNat:RouterNat"
	addressType     = "gcp:compute/address:Address"
	firewallType    = "gcp:compute/firewall:Firewall"
	ruleType        = "gcp:compute/forwardingRule:ForwardingRule"
	proxyType       = "gcp:compute/regionTargetTcpProxy:RegionTargetTcpProxy"
	backendType     = "gcp:compute/regionBackendService:RegionBackendService"
	groupType       = "gcp:compute/instanceGroup:InstanceGroup"
	membershipType  = "gcp:compute/instanceGroupMembership:InstanceGroupMembership"
	regionCheckType = "gcp:compute/regionHealthCheck:RegionHealthCheck"
	instanceType    = "gcp:compute/instance:Instance"
	templateType    = "gcp:compute/regionInstanceTemplate:RegionInstanceTemplate"
	managerType     = "gcp:compute/regionInstanceGroupManager:RegionInstanceGroupManager"
	zonalType       = "gcp:compute/instanceGroupManager:InstanceGroupManager"
	autoscalerType  = "gcp:compute/regionAutoscaler:RegionAutoscaler"
	keyRingType     = "gcp:kms/keyRing:KeyRing"
	keyType         = "gcp:kms/cryptoKey:CryptoKey"
	customRoleType  = "gcp:projects/iAMCustomRole:IAMCustomRole"
	roleMemberType  = "gcp:projects/iAMMember:IAMMember"
	keyMemberType   = "gcp:kms/cryptoKeyIAMMember:CryptoKeyIAMMember"
	poolType        = "gcp:iam/workloadIdentityPool:WorkloadIdentityPool"
	channelType     = "gcp:monitoring/notificationChannel:NotificationChannel"
)

//go:embed schema.json
var schemaJSON []byte

// Provider returns what the simulated Google Cloud serves.
func Provider() *schema.Provider { return served() }

var served = sync.OnceValue(func() *schema.Provider {
	p := schema.Load("gcp", schemaJSON, behaviors, functions)
	p.Check, p.Connect, p.Defaults = checkLabels, connect, store.Values{"project": Project}
	p.CatchUp = catchUp
	return p
})

// behaviors are what the cloud does with its types beyond their schema.
var behaviors = map[string]schema.Behavior{
	addressType:    {Create: createAddress},
	autoscalerType: {Create: checkAutoscaler, Update: checkAutoscaler},
	firewallType:   {Check: checkFirewall, Create: updateFirewall, Update: updateFirewall},
	instanceType:   {Create: updateInstance, Update: updateInstance, Delete: deleteInstance},
	keyMemberType:  {Create: createKeyMember},
	keyRingType:    {Create: createKeyRing, Delete: retire},
	managerType:    {Create: updateManager, Update: updateManager, Delete: deleteManager},
	membershipType: {Create: createMembership},
	peeringType:    {Create: createPeering, Update: occupy, Delete: deletePeering},
	poolType:       {Create: createPool, Delete: retire},
	ruleType:       {Create: createRule, Update: updateRule},
	subnetworkType: {Diff: replaceShrunk, Create: checkRange, Update: checkRange, Delete: deleteSubnetwork},
	templateType:   {Diff: replaceForLabels},
	zonalType:      {Create: updateZonalManager, Update: updateZonalManager, Delete: deleteManager},
}

// functions answer the data sources.
var functions = map[string]schema.Invoke{
	"gcp:compute/getDisk:getDisk":               lookUpDisk,
	"gcp:compute/getImage:getImage":             getImage,
	"gcp:compute/getSubnetwork:getSubnetwork":   lookUpSubnetwork,
	"gcp:compute/getSubnetworks:getSubnetworks": lookUpAll(subnetworkType, "subnetworks", "name", "ipCidrRange"),
	"gcp:compute/getAddresses:getAddresses":     lookUpAddresses,
	"gcp:projects/getProject:getProject":        getProject,

	"gcp:cloudasset/getSearchAllResources:getSearchAllResources": searchAll,

	"gcp:compute/getNetworkPeering:getNetworkPeering": lookUpPeering,

	"gcp:compute/getInstance:getInstance":                       lookUpInstance,
	"gcp:compute/getInstanceGroup:getInstanceGroup":             lookUpZonalGroup,
	"gcp:compute/getRegionInstanceGroup:getRegionInstanceGroup": lookUpGroup,
}

// The lengths are not in the expressions, which would then take a third of the start of each plugin to compile.
// https://cloud.google.com/compute/docs/labeling-resources#requirements
var (
	labelKey   = regexp.MustCompile(`^[\p{Ll}\p{Lo}][\p{Ll}\p{Lo}\p{N}_-]*$`)
	labelValue = regexp.MustCompile(`^[\p{Ll}\p{Lo}\p{N}_-]*$`)
)

func isLabel(key, value string) bool {
	return labelKey.MatchString(key) && labelValue.MatchString(value) &&
		max(utf8.RuneCountInString(key), utf8.RuneCountInString(value)) <= 63
}

func checkLabels(c *schema.Call) []schema.Problem {
	labels := c.Inputs.Object("labels")
	for key := range labels {
		// The labels of a notification channel are its settings.
		if c.Token != channelType && !isLabel(key, labels.String(key)) {
			return schema.Refuse("labels", "Invalid label %s=%q: both have up to 63 lower-case letters, digits, "+
				"dashes and underscores, and the key begins with a letter", key, labels.String(key))
		}
	}
	return nil
}

// connect refuses foreign projects, and fills in what the provider makes of the labels.
func connect(c *schema.Call, _ []*store.Resource) error {
	if project := c.State.String("project"); project != "" && project != Project && project != HostProject {
		return fmt.Errorf("Error 403: Permission denied on resource project %s: it does not exist, or you have no "+
			"access to it; the simulated project is %s", project, Project)
	}
	if _, has := c.Type.Fields["effectiveLabels"]; has {
		labels := map[string]any(c.State.Object("labels").Clone())
		c.State["effectiveLabels"], c.State["pulumiLabels"] = labels, labels
	}
	return nil
}

// path returns a resource's path without the address of an API before it.
func path(reference string) string { return reference[max(0, strings.Index(reference, "projects/")):] }

// same reports whether two references lead to one resource.
func same(a, b string) bool { return path(a) == path(b) }

// invalid returns the error of Google for a value that it does not accept.
func invalid(field string, value any, reason string) error {
	return fmt.Errorf("Error 400: Invalid value for field 'resource.%s': '%v'. %s, invalid", field, value, reason)
}

// having returns the resources of a type in the call's region that refer to another one under a property.
func having(st *store.Store, token, region, property, reference string) []*store.Resource {
	return slices.DeleteFunc(st.List(token, region), func(r *store.Resource) bool {
		return !same(r.State.String(property), reference)
	})
}
