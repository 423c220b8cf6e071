package nodes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/config/types/v1alpha1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
)

// api is the Kubernetes API of a control plane, as far as an operator's programs use it. Nodes, and what control planes
// have created or was applied like it, are in the store; static pods and those of DaemonSets follow from the nodes;
// everything else is kept in the real etcd.
type api struct{ node *node }

// kind is a type of object that the API serves.
type kind struct {
	group, version, resource, kind string
	cluster                        bool
}

var (
	nodeKind   = kind{"", "v1", "nodes", "Node", true}
	podKind    = kind{"", "v1", "pods", "Pod", false}
	budgetKind = kind{"policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", false}

	daemonSetKind  = kind{"apps", "v1", "daemonsets", "DaemonSet", false}
	deploymentKind = kind{"apps", "v1", "deployments", "Deployment", false}

	kinds = []kind{
		nodeKind, podKind, budgetKind,
		configKind,
		{"", "v1", "namespaces", "Namespace", true},
		claimKind,
		volumeKind,
		{"", "v1", "secrets", "Secret", false},
		{"", "v1", "serviceaccounts", "ServiceAccount", false},
		serviceKind,
		{"admissionregistration.k8s.io", "v1", "mutatingadmissionpolicies", "MutatingAdmissionPolicy", true},
		{"admissionregistration.k8s.io", "v1", "mutatingadmissionpolicybindings",
			"MutatingAdmissionPolicyBinding", true},
		{"admissionregistration.k8s.io", "v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy", true},
		{"admissionregistration.k8s.io", "v1", "validatingadmissionpolicybindings",
			"ValidatingAdmissionPolicyBinding", true},
		{"apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition", true},
		{"apiregistration.k8s.io", "v1", "apiservices", "APIService", true},
		daemonSetKind, deploymentKind,
		setKind,
		{"batch", "v1", "cronjobs", "CronJob", false},
		jobKind,
		policyKind,
		{"coordination.k8s.io", "v1", "leases", "Lease", false},
		{"discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", false},
		addressKind,
		{"networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy", false},
		{"rbac.authorization.k8s.io", "v1", "clusterroles", "ClusterRole", true},
		{"rbac.authorization.k8s.io", "v1", "clusterrolebindings", "ClusterRoleBinding", true},
		{"rbac.authorization.k8s.io", "v1", "roles", "Role", false},
		{"rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding", false},
		{"storage.k8s.io", "v1", "csidrivers", "CSIDriver", true},
		{"talos.dev", "v1alpha1", "serviceaccounts", "ServiceAccount", false},
		classKind,
	}
)

func (k kind) apiVersion() string { return k.gvk().GroupVersion().String() }
func (k kind) of() schema.GroupResource {
	return schema.GroupResource{Group: k.group, Resource: k.resource}
}
func (k kind) gvk() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: k.group, Version: k.version, Kind: k.kind}
}

// connectionKey is that of a request's connection in its context.
type connectionKey struct{}

// requestTimeout is longer than etcd's own limit, so that the error has etcd's reason.
const requestTimeout = 15 * time.Second

func (a api) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), requestTimeout)
	defer cancel()
	if a.node.state().Faults.Has(talos.FaultAPIDown) {
		// A connection from before breaks.
		r.Context().Value(connectionKey{}).(net.Conn).Close()
		panic(http.ErrAbortHandler)
	}
	answer, err := a.answer(ctx, r)
	code, kind := http.StatusOK, "application/json"
	if r.Method == http.MethodPost {
		code = http.StatusCreated
	}
	text, isText := answer.(string)
	switch {
	case err != nil:
		var known apierrors.APIStatus
		if !errors.As(err, &known) {
			known = apierrors.NewInternalError(err)
		}
		status := known.Status()
		status.TypeMeta = metav1.TypeMeta{Kind: "Status", APIVersion: "v1"}
		answer, code = status, int(status.Code)
	// Leases are renewed all the time.
	case r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && !strings.Contains(r.URL.Path, "/leases"):
		a.node.daemon.logf("%s %s", r.Method, r.URL.Path)
	case isText:
		kind = "text/plain; version=0.0.4"
	}
	w.Header().Set("Content-Type", kind)
	w.WriteHeader(code)
	if isText {
		_, _ = io.WriteString(w, text)
		return
	}
	_ = json.NewEncoder(w).Encode(answer)
}

// answer asks who calls, and finds what the path is about.
func (a api) answer(ctx context.Context, r *http.Request) (any, error) {
	if len(r.TLS.PeerCertificates) == 0 {
		return nil, apierrors.NewUnauthorized("Unauthorized")
	}
	if user := r.TLS.PeerCertificates[0].Subject; !slices.Contains(user.Organization, "system:masters") {
		return nil, apierrors.NewForbidden(schema.GroupResource{}, "",
			fmt.Errorf("user %q may not do this here", user.CommonName))
	}
	switch r.URL.Path {
	case "/version":
		own, err := v1alpha1.KubernetesVersionFromImageRef(a.node.state().Config.Cluster().APIServer().Image())
		return version.Info{GitVersion: fmt.Sprintf("v%s", own)}, err
	case "/metrics":
		return a.metrics(), nil
	}
	if pod, found := measuringPod(r.URL.Path); found {
		return a.meshMetrics(ctx, pod)
	}
	p, groupVersion, err := parsePath(r.URL.Path)
	switch {
	case err != nil:
		return nil, err
	case p.resource == "":
		return resources(groupVersion), nil
	case r.URL.Query().Get("watch") == "true":
		return nil, apierrors.NewMethodNotSupported(p.of(), "watch")
	}
	if err := quorum(ctx, a.node.member()); err != nil {
		return nil, err
	}
	if r.Method == http.MethodGet {
		return a.read(ctx, p, r)
	}
	return a.write(ctx, p, r)
}

// metrics has which APIs this server was asked for that a release of Kubernetes removes.
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/staging/src/k8s.io/apiserver/pkg/endpoints/metrics/metrics.go
func (a api) metrics() string {
	text := "# TYPE apiserver_requested_deprecated_apis gauge\n"
	if release, asked := a.node.state().Faults[talos.FaultDeprecatedAPI]; asked {
		text += fmt.Sprintf("apiserver_requested_deprecated_apis{group=\"flowcontrol.apiserver.k8s.io\","+
			"removed_release=%q,resource=\"flowschemas\",subresource=\"\",version=\"v1beta3\"} 1\n", release)
	}
	return text
}

// resources returns what a version of a group has.
func resources(groupVersion string) metav1.APIResourceList {
	list := metav1.APIResourceList{GroupVersion: groupVersion}
	for _, k := range kinds {
		if k.apiVersion() == groupVersion {
			list.APIResources = append(list.APIResources, metav1.APIResource{
				Name: k.resource, Kind: k.kind, Namespaced: !k.cluster,
			})
		}
	}
	return list
}

// path is what a URL is about.
type path struct {
	kind
	namespace, name, subresource string
}

// parsePath reads a URL. One of a group alone has no resource.
func parsePath(text string) (p path, groupVersion string, err error) {
	unknown := apierrors.NewNotFound(schema.GroupResource{}, text)
	parts := strings.Split(strings.Trim(text, "/"), "/")
	switch {
	case parts[0] == "api" && len(parts) > 1:
		groupVersion, parts = parts[1], parts[2:]
	case parts[0] == "apis" && len(parts) > 2:
		groupVersion, parts = parts[1]+"/"+parts[2], parts[3:]
	default:
		return p, "", unknown
	}
	if len(parts) > 2 && parts[0] == "namespaces" {
		p.namespace, parts = parts[1], parts[2:]
	}
	if len(parts) == 0 {
		return p, groupVersion, nil
	}
	i := slices.IndexFunc(kinds, func(k kind) bool { return k.apiVersion() == groupVersion && k.resource == parts[0] })
	if i < 0 || len(parts) > 3 {
		return p, "", unknown
	}
	p.kind, parts = kinds[i], append(parts, "", "")
	p.name, p.subresource = parts[1], parts[2]
	return p, groupVersion, nil
}

// read returns an object, or a list of those that the selectors choose.
func (a api) read(ctx context.Context, p path, r *http.Request) (any, error) {
	if p.kind == podKind && p.subresource == "log" {
		return a.log(ctx, p)
	}
	if p.name != "" {
		return a.get(ctx, p)
	}
	byLabel, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	byField, err := fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	all, err := a.chosen(ctx, p.kind, p.namespace, func(o metav1.Object, node string) bool {
		named := fields.Set{"metadata.name": o.GetName(), "metadata.namespace": o.GetNamespace(), "spec.nodeName": node}
		return byLabel.Matches(labels.Set(o.GetLabels())) && byField.Matches(named)
	})
	if err != nil {
		return nil, err
	}
	return map[string]any{
		"kind": p.kind.kind + "List", "apiVersion": p.apiVersion(), "items": all,
	}, nil
}
