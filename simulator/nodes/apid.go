package nodes

import (
	"context"
	"crypto/tls"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cosi-project/runtime/api/v1alpha1"
	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/siderolabs/talos/pkg/machinery/role"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// newApid returns a node's apid. It answers for the node itself, and forwards the requests that name other nodes.
// https://github.com/siderolabs/talos/tree/v1.13.0/internal/app/apid/pkg
func (n *node) newApid(config *tls.Config) *grpc.Server {
	s := grpc.NewServer(grpc.Creds(credentials.NewTLS(config)), grpc.UnaryInterceptor(n.unary),
		grpc.StreamInterceptor(n.stream))
	machine.RegisterMachineServiceServer(s, machineService{})
	machine.RegisterLifecycleServiceServer(s, lifecycleService{})
	machine.RegisterImageServiceServer(s, imageService{})
	v1alpha1.RegisterStateServer(s, resourceService{})
	return s
}

type targetKey struct{}

// targetOf returns the node that a call is about.
func targetOf(ctx context.Context) *node { return ctx.Value(targetKey{}).(*node) }

func (n *node) unary(ctx context.Context, in any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
	about, err := n.prepare(ctx, info.FullMethod)
	if err != nil {
		return nil, err
	}
	answer, err := handle(about, in)
	return answer, silence(ctx, about, err)
}

// silence keeps an answer back that a machine cannot give any more: one that reboots says nothing, neither to the
// client nor to the control plane that has forwarded the call.
func silence(ctx, about context.Context, err error) error {
	if err != nil && targetOf(about).ctx.Err() != nil {
		<-ctx.Done()
	}
	return err
}

// changes are the methods that are logged.
var changes = regexp.MustCompile(`Apply|Bootstrap|Defragment|Disarm|Forfeit|Pull|Reboot|Recover|Remove|Reset|Upgrade`)

// prepare finds the node that a call is about. Several nodes in one call are only for the older services, and the
// simulator has them for none. Lesser roles than an administrator's may do nothing here.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/apid/pkg/director/director.go#L52
func (n *node) prepare(ctx context.Context, method string) (context.Context, error) {
	from, _ := peer.FromContext(ctx)
	client := from.AuthInfo.(credentials.TLSInfo).State.PeerCertificates[0].Subject
	if !slices.Contains(client.Organization, string(role.Admin)) {
		return nil, status.Error(codes.PermissionDenied, "not authorized")
	}
	given, _ := metadata.FromIncomingContext(ctx)
	if len(given.Get("nodes")) > 0 {
		return nil, status.Errorf(codes.InvalidArgument, "one-2-many proxying is not supported for %s", method)
	}
	target := n
	if name := given.Get("node"); len(name) > 0 {
		var err error
		if target, err = n.forward(ctx, name[0]); err != nil {
			return nil, err
		}
	}
	if changes.MatchString(method) {
		n.daemon.logf("%s: %s", target.name, method[strings.LastIndex(method, "/")+1:])
	}
	// A call about a node ends with the node.
	ctx, cancel := context.WithCancel(context.WithValue(ctx, targetKey{}, target))
	context.AfterFunc(target.ctx, cancel)
	return ctx, nil
}

// forward finds another node of the cluster. Only control planes forward, and they wait for a node that does not answer
// as long as the client does.
func (n *node) forward(ctx context.Context, name string) (*node, error) {
	state := n.state()
	if n.isCalled(name) {
		return n, nil
	}
	if !state.ControlPlane {
		return nil, status.Error(codes.PermissionDenied, "no request forwarding")
	}
	for {
		for _, other := range n.daemon.runningNodes(state.Cluster) {
			if !other.isCalled(name) {
				continue
			}
			err := n.daemon.ask(func(st *store.Store, clouds network.Network) error {
				return talos.DialPeer(clouds, st, state.ID, other.id, talosPort)
			})
			if err != nil {
				return nil, status.Errorf(codes.Unavailable, "connection error: desc = %q", "transport: "+err.Error())
			}
			return other, nil
		}
		select {
		case <-ctx.Done():
			return nil, status.FromContextError(ctx.Err()).Err()
		case <-time.After(poll):
		}
	}
}

func (n *node) stream(service any, stream grpc.ServerStream, info *grpc.StreamServerInfo,
	handle grpc.StreamHandler) error {
	about, err := n.prepare(stream.Context(), info.FullMethod)
	if err != nil {
		return err
	}
	return silence(stream.Context(), about, handle(service, &forwarded{ServerStream: stream, ctx: about}))
}

// forwarded is a stream about one node, with which it ends.
type forwarded struct {
	grpc.ServerStream
	ctx context.Context
}

func (f *forwarded) Context() context.Context { return f.ctx }

func (f *forwarded) SendMsg(message any) error {
	if err := targetOf(f.ctx).ctx.Err(); err != nil {
		return err
	}
	return f.ServerStream.SendMsg(message)
}
