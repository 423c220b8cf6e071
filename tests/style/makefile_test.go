package style

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestSnapshotsAreNoSources asks make what the programs are compiled from: a snapshot of etcd, which an upgrade writes,
// or the report of a drill must not link them anew.
func TestSnapshotsAreNoSources(t *testing.T) {
	folder := t.TempDir()
	makefile, err := os.ReadFile(filepath.Join(repository, "Makefile"))
	require.NoError(t, err)
	for name, text := range map[string][]byte{"Makefile": makefile, "config/load.go": nil, "backups/etcd.db": nil, "drills/a.html": nil, "tests/a.go": nil} {
		path := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, text, 0o600))
	}
	// It ends with an error for what else is missing.
	database, _ := exec.Command("make", "-C", folder, "-pn", "help").Output()
	sources := regexp.MustCompile(`(?m)^SOURCES := .*`).FindString(string(database))
	assert.Contains(t, sources, "config/load.go")
	assert.NotContains(t, sources, "backups")
	assert.NotContains(t, sources, "drills")
	assert.NotContains(t, sources, "tests")
}

// TestBenchGetsItsCommandAsTyped runs the target with an infra that prints its arguments and what it reads of its environment.
func TestBenchGetsItsCommandAsTyped(t *testing.T) {
	folder, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(filepath.Join(folder, ".bin"), 0o755))
	const infra = `printf '%s|' "${INFERADB_PROGRAM-}" "${PULUMI_BACKEND_URL-}" "$@"`
	require.NoError(t, os.WriteFile(filepath.Join(folder, ".bin", "infra"), []byte(infra), 0o700))
	makefile, err := filepath.Abs(filepath.Join(repository, "Makefile"))
	require.NoError(t, err)
	bench := func(store string, variables ...string) string {
		command := exec.Command("make", append([]string{
			"-f", makefile, "-o", "tools", "-o", "simulator", "-o", "infra", "-o", "build", "bench", "POLICY=",
		}, variables...)...)
		command.Dir = folder
		command.Env = []string{"PATH=" + os.Getenv("PATH"), "PULUMI_BACKEND_URL=file://shell", "SIMULATOR_STORE=" + store}
		output, err := command.Output()
		require.NoError(t, err)
		return string(output)
	}
	const typed = `terraform -chdir='a  b' plan -var "c=$HOME,$$" $(error expanded) \ #`
	const flags = "|--policy-pack||bench|--runs|5|--stack|dev|--against|" + typed + "|"
	assert.Equal(t, folder+"/.bin/inferadb|"+flags, bench("", "STACK=dev", "AGAINST="+typed))
	assert.Equal(t, folder+"/.bin/inferadb|file://shell"+flags, bench("store", "STACK=dev", "AGAINST="+typed))
	assert.Equal(t, "||--policy-pack||bench|--runs|3|--stack||--against||", bench("store", "N=3"))
}

// TestACheckoutKeepsLineEnds clones files as git does on Windows. Manifests are a part of machine configurations, which
// another line end would change on every control plane.
func TestACheckoutKeepsLineEnds(t *testing.T) {
	folder := t.TempDir()
	git := func(arguments ...string) {
		command := exec.Command("git", append([]string{"-c", "core.autocrlf=true", "-c", "user.name=a", "-c", "user.email=a"},
			arguments...)...)
		command.Dir = folder
		output, err := command.CombinedOutput()
		require.NoError(t, err, string(output))
	}
	attributes, err := os.ReadFile(filepath.Join(repository, ".gitattributes"))
	require.NoError(t, err)
	const text = "kind: Namespace\nmetadata: {}\n"
	git("init", "--quiet", "origin")
	for name, content := range map[string]string{".gitattributes": string(attributes), "a.yaml": text} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, "origin", name), []byte(content), 0o600))
	}
	git("-C", "origin", "add", ".")
	git("-C", "origin", "commit", "--quiet", "--message", "Add files")
	git("clone", "--quiet", "origin", "copy")
	copied, err := os.ReadFile(filepath.Join(folder, "copy", "a.yaml"))
	require.NoError(t, err)
	assert.Equal(t, text, string(copied))
}

// TestTheLifecycleTestsGetTheirFlags: they pass through two makes, from the command line or from the environment.
func TestTheLifecycleTestsGetTheirFlags(t *testing.T) {
	const flags = "ARGS=-run TestLife$ -count=1"
	for _, given := range []struct{ argument, variable string }{{flags, "A="}, {"A=", flags}} {
		command := exec.Command("make", "-n", "-o", "tools", "-o", "simulator", "-o", "infra", "-o", "plugin", "-o", "build",
			"test", given.argument)
		command.Dir, command.Env = repository, []string{"PATH=" + os.Getenv("PATH"), given.variable}
		output, err := command.Output()
		require.NoError(t, err)
		assert.Contains(t, string(output), ` -run TestLife\$ -count=1 ./tests/lifecycle`)
	}
}
