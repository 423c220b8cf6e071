package drill

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/internal/mesh"
	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/pods"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// twoRegions is a stack with two clusters, as far as its file has both.
type twoRegions struct {
	nyc1, sfo1 *rollingtest.Simulated
	stack      *deployed.Stack
	began      string
}

func startBoth(t *testing.T) *twoRegions {
	t.Helper()
	return startBothWith(t, func(want cluster.Cluster) cluster.Cluster { return want })
}

// startBothWith starts nyc1 with what an update adds to the stack file.
func startBothWith(t *testing.T, add func(cluster.Cluster) cluster.Cluster) *twoRegions {
	t.Helper()
	text := strings.NewReplacer("controlPlanes: 3", "controlPlanes: 1", "count: 2", "count: 1").Replace(observetest.StackText)
	s := &twoRegions{nyc1: rollingtest.StartWith(t, text, add), sfo1: rollingtest.Start(t, text), began: text}
	s.nyc1.Edit("[nyc1]", "[nyc1, sfo1]")
	s.read()
	return s
}

// read reads the stack file again.
func (s *twoRegions) read() *deployed.Stack {
	s.stack = s.nyc1.Stack()
	if strings.Contains(s.nyc1.File(), "[nyc1, sfo1]") {
		other := s.sfo1.Stack().Clusters[0]
		other.Want.Region, other.Want.Primary, other.Want.Acknowledged = "sfo1", false, s.stack.Acknowledged()
		s.stack.Clusters = append(s.stack.Clusters, other)
	}
	return s.stack
}

// share makes a service of nyc1 that is shared, with a pod behind it.
func (s *twoRegions) share(t *testing.T) {
	t.Helper()
	k, labels := s.nyc1.Kubernetes().CoreV1(), map[string]string{"app": "engine"}
	_, err := k.Pods("default").Create(t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "engine-0", Labels: labels},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "engine", Image: "engine"}},
			Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = k.Services("default").Create(t.Context(), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Name: "engine", Annotations: map[string]string{"service.cilium.io/global": "true"}},
		Spec:       corev1.ServiceSpec{Selector: labels, Ports: []corev1.ServicePort{{Port: 8081}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func (s *twoRegions) drill(t *testing.T, out *rollingtest.Hooked) *Drill {
	d := &Drill{Settings: s.nyc1.Settings(out), Region: "sfo1", For: 4 * time.Second, Before: 3 * time.Second, After: 20 * time.Second,
		Reports: t.TempDir()}
	d.Stack = s.stack
	d.Borrowing = Borrowing{
		Read:  func(context.Context) (*deployed.Stack, error) { return s.read(), nil },
		Up:    func(context.Context, bool) error { return nil },
		Price: func(string) (string, error) { return "about 0.42 US dollars", nil },
		Empty: func(context.Context, *deployed.Cluster) error { return nil }, Ready: 20 * time.Second,
		Check: func(context.Context, map[string]string) error { return nil },
	}
	return d
}

// isGivenBack expects that nothing of a drill is left in either cluster.
func (s *twoRegions) isGivenBack(t *testing.T) {
	t.Helper()
	for _, c := range s.stack.Clusters {
		k, err := clients.OpenKubernetes(c.Kubernetes)
		require.NoError(t, err)
		s.nyc1.Eventually(func(ctx context.Context) error {
			found, err := observe.FindDrill(ctx, k)
			if err == nil && found != nil {
				err = errors.New(c.Want.Region + " is still cut off")
			}
			left, failed := pods.Left(ctx, k, "kube-system", observe.DrillName, "pods", "services")
			if err = errors.Join(err, failed); err == nil && len(left) > 0 {
				err = fmt.Errorf("%s has %s", c.Want.Region, left[0])
			}
			return err
		})
	}
}

// TestADrill cuts a region off: its public name is silent for two seconds, until it leads to the other region, whose
// shared service goes on answering.
func TestADrill(t *testing.T) {
	s := startBoth(t)
	s.share(t)
	var cutAt atomic.Int64
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if at := cutAt.Load(); at != 0 && time.Since(time.UnixMilli(at)) < 2*time.Second {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer api.Close()
	out := &rollingtest.Hooked{Hook: func(line string) {
		if strings.Contains(line, "sfo1 is cut off\n") {
			cutAt.Store(time.Now().UnixMilli())
		}
	}}
	d := s.drill(t, out)
	d.Probe = api.URL
	said := rollingtest.Ends(t, 0, "sfo1 is given back", d.Run(t.Context()), out)
	assert.Contains(t, said, "default/engine:8081, from nyc1")
	assert.Regexp(t, `\d\d:\d\d:\d\d  `+api.URL+` \(from the operator's machine\) does not answer: 503 Service Unavailable`, said)
	assert.Regexp(t, `default/engine:8081 +from nyc1 +always answered`, said)
	assert.Regexp(t, api.URL+` +from the operator's machine +no answer for [123] s`, said)
	s.isGivenBack(t)
	pages, err := filepath.Glob(filepath.Join(d.Reports, "drill-staging-sfo1-*.html"))
	require.NoError(t, err)
	require.Len(t, pages, 1)
	text, err := os.ReadFile(pages[0])
	require.NoError(t, err)
	assert.Contains(t, string(text), "does not answer: 503 Service Unavailable")
}

// TestAnInterruptedDrillGivesTheRegionBack at Ctrl-C.
func TestAnInterruptedDrillGivesTheRegionBack(t *testing.T) {
	s := startBoth(t)
	s.share(t)
	ctx, interrupt := context.WithCancel(t.Context())
	out := &rollingtest.Hooked{Hook: func(line string) {
		if strings.Contains(line, "sfo1 is cut off\n") {
			interrupt()
		}
	}}
	d := s.drill(t, out)
	d.For = time.Hour
	rollingtest.Ends(t, progress.Interrupted, "nothing is left of the drill", d.Run(ctx), out)
	s.isGivenBack(t)
}

// TestACutEndsWithoutItsCommand: a drill whose command was killed ends by itself, and by END=1 at once. Meanwhile
// everybody knows of it.
func TestACutEndsWithoutItsCommand(t *testing.T) {
	s := startBoth(t)
	s.share(t)
	k, err := clients.OpenKubernetes(s.stack.Clusters[1].Kubernetes)
	require.NoError(t, err)
	began := time.Now()
	require.NoError(t, CutOff(t.Context(), k, began.Add(3*time.Second)))
	s.isGivenBack(t)
	assert.Greater(t, time.Since(began), 3*time.Second)

	require.NoError(t, CutOff(t.Context(), k, time.Now().Add(time.Hour)))
	found := gates.Findings(s.sfo1.Observe(), func(g gates.Gate) bool { return g.Upgrade })
	require.Len(t, found, 1)
	assert.Contains(t, found[0].String(), "a drill cuts its pods off until ")
	assert.Contains(t, found[0].String(), "make drill STACK=staging END=1")
	out := &rollingtest.Hooked{}
	rollingtest.Ends(t, progress.Refused, "refused by drill: a drill cuts its pods off", s.drill(t, out).Run(t.Context()), out)
	out = &rollingtest.Hooked{}
	rollingtest.Ends(t, 0, "sfo1 is given back", s.drill(t, out).End(t.Context()), out)
	s.isGivenBack(t)
	rollingtest.Ends(t, 0, "no drill is under way", s.drill(t, out).End(t.Context()), out)
}

// TestWhatNoDrillCanBe is refused before anything is made.
func TestWhatNoDrillCanBe(t *testing.T) {
	s := startBoth(t)
	refused := func(message string, change func(*Drill)) {
		t.Helper()
		out := &rollingtest.Hooked{}
		d := s.drill(t, out)
		change(d)
		rollingtest.Ends(t, progress.Refused, message, d.Run(t.Context()), out)
	}
	refused("--region: is not set", func(d *Drill) { d.Region = "" })
	refused("there is no region fra1", func(d *Drill) {
		d.Region, d.Price = "fra1", func(string) (string, error) { return "", errors.New("there is no region fra1") }
	})
	refused("has neither fra1 nor fra2", func(d *Drill) { d.Region, d.With = "fra1", "fra2" })
	refused("because it is protected", func(d *Drill) { d.Region, d.Stack.Clusters[0].Want.Protected = "fra1", true })
	s.read()
	refused("--for: 72h0m0s is not from 1s to 2h0m0s", func(d *Drill) { d.For = 72 * time.Hour })
	refused("is no URL", func(d *Drill) { d.Probe = "api.example.com" })
	refused("there is nothing to measure", func(*Drill) {})
	_, err := s.nyc1.Kubernetes().CoreV1().Services("default").Create(t.Context(), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Name: "silent", Annotations: map[string]string{"service.cilium.io/global": "true"}},
		Spec:       corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 8081}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	refused("no shared service answers before the drill", func(d *Drill) { d.Before = 0 })
	broken := httptest.NewServer(http.NotFoundHandler())
	broken.Close()
	refused("does not answer before the drill: ", func(d *Drill) { d.Probe = broken.URL })
	s.nyc1.Edit("[nyc1, sfo1]", "[nyc1]")
	s.read()
	refused("nyc1 is the only region of stack staging, and nothing would take over", func(d *Drill) { d.Region = "nyc1" })
	s.nyc1.Edit("[nyc1]", "[nyc1, sfo1]")
	s.read()
	s.isGivenBack(t)
	s.nyc1.Fault("control-plane-0", talos.FaultAPIDown)
	refused("refused by api", func(*Drill) {})
}

// TestNoDrillWithoutTheConnection: a region that does not reach the other one could not take over. One that was just
// created is waited for.
func TestNoDrillWithoutTheConnection(t *testing.T) {
	s := startBothWith(t, func(want cluster.Cluster) cluster.Cluster {
		return rollingtest.ConnectedTo(t, want, mesh.Peer{Name: "sfo1", Addresses: []string{"10.250.0.4"}})
	})
	out := &rollingtest.Hooked{}
	d := s.drill(t, out)
	rollingtest.Ends(t, progress.Refused, "refused by mesh: ", d.Run(t.Context()), out)
	d.Gate = time.Nanosecond
	require.ErrorContains(t, d.awaitWorkloads(t.Context()), "gate mesh did not pass")
}

// TestARegionForTheDrillOnly is created and deleted again. Whatever was killed on the way, the next run goes on, and the
// stack file is as before at the end.
func TestARegionForTheDrillOnly(t *testing.T) {
	s := startBoth(t)
	s.nyc1.Edit("[nyc1, sfo1]", "[nyc1]")
	s.read()
	api := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer api.Close()
	var ups []string
	out, fails := &rollingtest.Hooked{}, errors.New("killed")
	drill := func() *Drill {
		d := s.drill(t, out)
		d.Region, d.With, d.Probe, d.For = "nyc1", "sfo1", api.URL, time.Second
		d.Up = func(context.Context, bool) error {
			regions := "nyc1"
			if strings.Contains(s.nyc1.File(), "sfo1]") {
				regions += " sfo1"
			}
			ups = append(ups, regions)
			failed := fails
			fails = nil
			return failed
		}
		return d
	}
	said := rollingtest.Ends(t, progress.Stopped, "killed; to go on: make drill STACK=staging REGION=nyc1 WITH=sfo1", drill().Run(t.Context()), out)
	assert.Contains(t, said, "Stack staging has no sfo1. It is created for this drill, costs about 0.42 US dollars per hour")
	assert.Contains(t, s.nyc1.File(), `"for-drill:inferadb-staging-sfo1"`)
	assert.Contains(t, s.nyc1.File(), "inferadb:connect: true\n")

	// The cluster is not in the outputs yet.
	s.read()
	d := drill()
	d.Stack.Missing, d.Stack.Clusters = []string{"inferadb-staging-sfo1"}, d.Stack.Clusters[:1]
	asked := 0
	d.Confirm = func() error {
		if asked++; asked == 2 {
			fails = errors.New("killed")
		}
		return nil
	}
	rollingtest.Ends(t, progress.Stopped, "sfo1 is not deleted yet, and costs money: killed; to go on: make drill STACK=staging END=1", d.Run(t.Context()), out)
	assert.Contains(t, out.String(), "nyc1 is given back")

	s.read()
	rollingtest.Ends(t, 0, "sfo1 is deleted", drill().End(t.Context()), out)
	assert.Equal(t, []string{"nyc1 sfo1", "nyc1 sfo1", "nyc1", "nyc1"}, ups)
	assert.Equal(t, s.began, s.nyc1.File())
}
