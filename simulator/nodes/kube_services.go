package nodes

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

// endpoint is a pod as Cilium knows it: by the labels of its identity, with those of its namespace and cluster.
type endpoint struct {
	corev1.Pod
	labels labels.Set
	in     api
}

// The labels of an identity, and the annotations of a Service that clusters share.
// https://github.com/cilium/cilium/blob/v1.20.5/pkg/k8s/apis/cilium.io/const.go
// https://github.com/cilium/cilium/blob/v1.20.5/pkg/annotation/k8s.go
const (
	namespaceLabel = "io.kubernetes.pod.namespace"
	clusterLabel   = "io.cilium.k8s.policy.cluster"
	globalKey      = "service.cilium.io/global"
	affinityKey    = "service.cilium.io/affinity"
)

// ciliumName returns the name by which Cilium knows the cluster.
func (a api) ciliumName(ctx context.Context) string {
	config, err := a.get(ctx, path{kind: configKind, namespace: "kube-system", name: "cilium-config"})
	if err != nil {
		return ""
	}
	name, _, _ := unstructured.NestedString(config.Object, "data", "cluster-name")
	return name
}

func (a api) endpointOf(pod corev1.Pod, cluster string) endpoint {
	all := labels.Set{namespaceLabel: pod.Namespace, clusterLabel: cluster}
	return endpoint{pod, labels.Merge(all, pod.Labels), a}
}

// backends returns the ready pods behind a Service. Those of other clusters are among them if both share it, and if
// this one learns the services of the other.
// https://github.com/cilium/cilium/blob/v1.20.5/Documentation/network/clustermesh/global-services.rst
func (a api) backends(ctx context.Context, service *object) ([]endpoint, error) {
	own, err := a.endpoints(ctx, service)
	annotations := service.GetAnnotations()
	if err != nil || annotations[globalKey] != "true" || annotations[affinityKey] == "local" && len(own) > 0 {
		return own, err
	}
	for _, other := range a.node.daemon.others(a.node.state().Cluster) {
		name := other.ciliumName(ctx)
		problem, connected := a.node.state().Learned[name]
		same := path{kind: serviceKind, namespace: service.GetNamespace(), name: service.GetName()}
		there, err := other.get(ctx, same)
		if err != nil || !connected || problem != "" || there.GetAnnotations()[globalKey] != "true" {
			continue
		}
		more, err := other.endpoints(ctx, there)
		if err == nil {
			own = append(own, more...)
		}
	}
	return own, nil
}

// others returns an API of each other cluster.
func (d *Daemon) others(own string) []api {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	var all []api
	for id, c := range d.clusters {
		if id == own {
			continue
		}
		for _, n := range d.nodes {
			if n.state().Cluster == c.id && n.state().ControlPlane && n.member() != nil {
				all = append(all, api{node: n})
				break
			}
		}
	}
	return all
}

func (a api) endpoints(ctx context.Context, service *object) ([]endpoint, error) {
	selector, _, _ := unstructured.NestedStringMap(service.Object, "spec", "selector")
	pods, err := a.pods(ctx)
	if err != nil || len(selector) == 0 {
		return nil, err
	}
	var found []endpoint
	name := a.ciliumName(ctx)
	for _, pod := range pods {
		chosen := labels.SelectorFromSet(selector).Matches(labels.Set(pod.Labels))
		if pod.Namespace == service.GetNamespace() && chosen && podReady(pod) {
			found = append(found, a.endpointOf(pod, name))
		}
	}
	return found, nil
}

// denial is a rule of a policy that denies pods what comes from others, or what they send.
type denial struct {
	EndpointSelector metav1.LabelSelector
	IngressDeny      []struct{ FromEndpoints []metav1.LabelSelector }
	EgressDeny       []struct {
		ToCIDR, ToEntities []string
		ToPorts            []struct{ Ports []struct{ Port string } }
	}
}

// denies reports whether a policy in the cluster of a pod keeps another pod from it. Only rules about pods count.
// https://github.com/cilium/cilium/blob/v1.20.5/pkg/k8s/apis/cilium.io/utils/utils.go
func (to endpoint) denies(ctx context.Context, from endpoint) (bool, error) {
	return to.in.hasRule(ctx, func(r denial) bool {
		return matches(r.EndpointSelector, to.labels) && r.names(from, to)
	})
}

// keeps reports whether a policy keeps a pod from an address that is no pod's. The entity is what Cilium calls it.
// https://docs.cilium.io/en/stable/security/policy/language/#entities-based
func (a api) keeps(ctx context.Context, from endpoint, entity, address, port string) (bool, error) {
	return a.hasRule(ctx, func(r denial) bool {
		if !matches(r.EndpointSelector, from.labels) {
			return false
		}
		for _, deny := range r.EgressDeny {
			named := slices.Contains(deny.ToEntities, entity) ||
				slices.ContainsFunc(deny.ToCIDR, func(cidr string) bool { return network.Contains(cidr, address) })
			about := len(deny.ToPorts) == 0
			for _, ports := range deny.ToPorts {
				for _, one := range ports.Ports {
					about = about || one.Port == port
				}
			}
			if named && about {
				return true
			}
		}
		return false
	})
}

// hasRule reports whether the rule of a policy is as asked for.
func (a api) hasRule(ctx context.Context, is func(denial) bool) (bool, error) {
	policies, err := a.all(ctx, policyKind, "")
	for _, policy := range policies {
		text, failed := json.Marshal(policy.Object)
		var rules struct {
			Spec  denial
			Specs []denial
		}
		// Kubernetes' own selectors know no sources of labels.
		text = []byte(strings.ReplaceAll(string(text), `"k8s:`, `"`))
		if err = errors.Join(err, failed, json.Unmarshal(text, &rules)); err != nil {
			return false, err
		}
		if slices.ContainsFunc(append(rules.Specs, rules.Spec), is) {
			return true, nil
		}
	}
	return false, err
}

// names reports whether a rule denies what comes from a pod. A selector that does not mention clusters means its own.
func (d denial) names(from, to endpoint) bool {
	own := from.labels[clusterLabel] == to.labels[clusterLabel]
	for _, deny := range d.IngressDeny {
		for _, selector := range deny.FromEndpoints {
			if matches(selector, from.labels) && (own || mentions(selector, clusterLabel)) {
				return true
			}
		}
	}
	return false
}

func matches(selector metav1.LabelSelector, set labels.Set) bool {
	s, err := metav1.LabelSelectorAsSelector(&selector)
	return err == nil && s.Matches(set)
}

func mentions(selector metav1.LabelSelector, key string) bool {
	_, exact := selector.MatchLabels[key]
	return exact || slices.ContainsFunc(selector.MatchExpressions,
		func(r metav1.LabelSelectorRequirement) bool { return r.Key == key })
}

// metadataAddress is that of the metadata service on each cloud.
const metadataAddress = "169.254.169.254"

// connects reports whether a pod gets a connection to an address in a second: to the metadata service, a node or a
// Service.
func (a api) connects(ctx context.Context, from endpoint, address string, second int64) (bool, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return false, err
	}
	own := a.machineOf(from.Spec.NodeName)
	_, machines := a.known()
	i := slices.IndexFunc(machines, func(m talos.Node) bool { return m.PrivateIP == host })
	switch {
	case own == nil:
		return false, nil
	case host == metadataAddress:
		denied, err := a.keeps(ctx, from, "world", host, port)
		// A pod is one hop behind its node, so that AWS' answer with a token may not reach it.
		// https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/configuring-instance-metadata-service.html
		return !denied && own.MetadataHops != 1 && port == "80", err
	case i >= 0:
		entity := "remote-node"
		if machines[i].ID == own.ID {
			entity = "host"
		}
		denied, err := a.keeps(ctx, from, entity, host, port)
		return !denied && a.reachesNode(own, machines[i], port), err
	}
	return a.connectsToService(ctx, from, host, port, second)
}

// reachesNode reports whether a pod's connection reaches a port of a node: with the address of its own node, but on
// this node with its own address.
// https://docs.cilium.io/en/stable/network/concepts/masquerading/
func (a api) reachesNode(own *talos.Node, to talos.Node, port string) bool {
	number, err := strconv.Atoi(port)
	if err != nil || !to.Up || number != talosPort && number != kubeletPort {
		return false
	}
	return a.node.daemon.ask(func(st *store.Store, clouds network.Network) error {
		if own.ID == to.ID {
			return talos.DialFromPod(clouds, st, to.ID, number)
		}
		return talos.DialPeer(clouds, st, own.ID, to.ID, number)
	}) == nil
}

// connectsToService reports whether a pod gets a connection to a Service. Each goes to the next pod behind it.
func (a api) connectsToService(ctx context.Context, from endpoint, host, port string, second int64) (bool, error) {
	services, err := a.all(ctx, serviceKind, "")
	i := slices.IndexFunc(services, func(s *object) bool { return addressOf(s) == host })
	if err != nil || i < 0 {
		return false, err
	}
	open := slices.Contains(portsOf(services[i]), port)
	backends, err := a.backends(ctx, services[i])
	if err != nil || !open || len(backends) == 0 {
		return false, err
	}
	denied, err := backends[int(second)%len(backends)].denies(ctx, from)
	return !denied, err
}
