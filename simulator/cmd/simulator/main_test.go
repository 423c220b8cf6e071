package main

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestFormerNames uses the commands and the variable of the first version of the simulator.
func TestFormerNames(t *testing.T) {
	t.Setenv("SIMULATOR_STORE", "")
	t.Setenv("SIMULATOR_WORLD", t.TempDir())
	assert.NoError(t, run("simulator", []string{"seed", "us-east-1", "10.50.0.0/16"}))
	assert.NoError(t, run("simulator", []string{"world", "--expect-empty"}), "what is adopted is not left")
	assert.Equal(t, run("simulator", []string{"set-object-count", "mine", "3"}),
		run("simulator", []string{"fill", "mine", "3"}))
	assert.ErrorContains(t, run("simulator", []string{"fill", "mine"}), "name a bucket and a number of objects")
}

func TestTheDemoGivesRolesWithLaterVersionsToo(t *testing.T) {
	for version, want := range map[string]bool{"1.35.4": false, "1.36.5": true, "1.37.0": true, "": false} {
		assert.Equal(t, want, changesPods(version), version)
	}
}

func TestServeNamesWhatIsNotBuilt(t *testing.T) {
	assert.ErrorContains(t, run("simulator", []string{"serve"}), "simulator-serve: no such file or directory; run: make simulator")
}

// TestAFirstDemoCompilesNoNodes keeps what only `serve` needs out of this binary.
func TestAFirstDemoCompilesNoNodes(t *testing.T) {
	packages, err := exec.Command("go", "list", "-deps", ".").Output()
	require.NoError(t, err)
	assert.Contains(t, string(packages), "infra/simulator/talos\n")
	for _, slow := range []string{"go.etcd.io/", "k8s.io/client-go/kubernetes"} {
		assert.NotContains(t, string(packages), slow)
	}
}
