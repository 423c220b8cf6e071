// Package lifecycle brings stacks up, changes them and takes them down: with the real Pulumi CLI and engine, the real
// program and real state, on the simulator.
package lifecycle

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/inferadb/infra/simulator/sandbox"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v4"
)

// serveKeys answers as the transit engine of Vault does, which keeps the keys of the stacks here. With a passphrase each
// command of the CLI would derive the key anew, which takes a quarter of its processor time.
// https://developer.hashicorp.com/vault/api-docs/secret/transit#encrypt-data
func serveKeys() *httptest.Server {
	const version = "vault:v1:"
	return httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var asked struct{ Plaintext, Ciphertext string }
		if err := json.NewDecoder(r.Body).Decode(&asked); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		_ = json.NewEncoder(w).Encode(map[string]any{"data": map[string]string{
			"ciphertext": version + asked.Plaintext,
			"plaintext":  strings.TrimPrefix(asked.Ciphertext, version),
		}})
	}))
}

// repository is the project's folder, cli the Pulumi CLI that runs its program, secrets the folder of the secrets that
// the clusters of all tests share, and prepared the folder of the stacks that tests copy.
var repository, cli, secrets, prepared string

func TestMain(m *testing.M) {
	if tool := os.Getenv(toolVariable); tool != "" {
		if err := runTool(tool, os.Args[1:]); err != nil {
			fmt.Fprintln(os.Stderr, tool+":", err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	os.Exit(run(m))
}

// forgetCaller unsets what the shell and make hand to this process and the commands under test would take for theirs:
// the simulator's settings, and the variables of `make test ARGS=-count=1`.
func forgetCaller() {
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		if strings.HasPrefix(name, "SIMULATOR_") || strings.HasPrefix(name, "MAKE") || name == "MFLAGS" || name == "ARGS" {
			os.Unsetenv(name)
		}
	}
}

// run compiles the program once: linking the cloud SDKs takes longer than bringing a stack up.
func run(m *testing.M) int {
	folder, err := os.MkdirTemp("", "lifecycle")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(folder)
	forgetCaller()
	secrets, prepared = filepath.Join(folder, "secrets"), filepath.Join(folder, "prepared")
	if repository, err = filepath.Abs("../.."); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	for _, tool := range []string{"pulumi", "pulumi-language-go", "pulumi-analyzer-policy-inferadb", "infra", "simulator/simulator", "simulator/simulator-serve", "simulator/pulumi-resource-talos"} {
		// 1 is X_OK. A look by package os would make the result depend on the time at which the tool was linked.
		if err := syscall.Access(filepath.Join(repository, ".bin", tool), 1); err != nil {
			fmt.Fprintf(os.Stderr, ".bin/%s: %v; run: make tools simulator infra\n", tool, err)
			return 1
		}
	}
	lookAtSources()
	if err := describeModules(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if cli, err = sandbox.CLI(repository, ".", folder); err == nil {
		err = listModulesOnce(folder)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	vault := serveKeys()
	defer vault.Close()
	os.Setenv("VAULT_SERVER_URL", vault.URL)
	os.Setenv("VAULT_SERVER_TOKEN", "simulated")
	flag.Parse()
	if err := keepCoresBusy(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return m.Run()
}

// keepCoresBusy runs two tests more at a time than Go does by default: some wait for nodes most of the time.
func keepCoresBusy() error {
	cores := runtime.GOMAXPROCS(0)
	if flag.Lookup("test.parallel").Value.String() != strconv.Itoa(cores) {
		return nil
	}
	return flag.Set("test.parallel", strconv.Itoa(cores+2))
}

// describeModules has Go fetch what its module cache lacks of each module's description: Pulumi's language host asks for
// them, and from the stacks here nothing reaches a network.
// https://github.com/pulumi/pulumi/blob/v3.258.0/sdk/go/pulumi-language-go/main.go (GetRequiredPackages)
func describeModules() error {
	list := exec.Command("go", "list", "-m", "-json", "all")
	list.Dir = repository
	out, err := list.CombinedOutput()
	if err != nil {
		return fmt.Errorf("go list -m all: %w: %s", err, out)
	}
	return nil
}

// listModulesOnce puts a go beside the CLI that repeats its first answer to the language host, which has the modules of
// the repository listed for each preview and update: a tenth of their processor time.
func listModulesOnce(folder string) error {
	real, err := exec.LookPath("go")
	if err != nil {
		return err
	}
	script := fmt.Sprintf(`#!/bin/sh
go='%s' answer='%s'
[ "$1 $2 $3" = 'list -m -json' ] && [ . -ef '%s' ] || exec "$go" "$@"
answer=$answer-$#
[ -e "$answer" ] || { "$go" "$@" >"$answer.$$" && mv "$answer.$$" "$answer"; } || exit
exec cat "$answer"
`, real, filepath.Join(folder, "modules"), repository)
	return os.WriteFile(filepath.Join(folder, "go"), []byte(script), 0o700)
}

// lookAtSources lets the go command know of the files that the CLI, the simulator and make read: it repeats a test if a
// file has changed that the test looked at. The tests read the pages that they need themselves.
func lookAtSources() {
	list := exec.Command("git", "ls-files", "--cached", "--others", "--exclude-standard", "--", ":!*.md", ":!docs")
	list.Dir = repository
	out, err := list.Output()
	if err != nil {
		// Without git's list, a look at a file that is never old enough has the tests repeated each time.
		fresh := filepath.Join(repository, ".bin", "no-list-of-sources")
		_ = os.WriteFile(fresh, nil, 0o600)
		_, _ = os.Stat(fresh)
	}
	for name := range strings.Lines(string(out)) {
		// What is listed and not there is about to be deleted.
		_, _ = os.Stat(filepath.Join(repository, strings.TrimSpace(name)))
	}
}

// takesLong skips a test of many minutes, unless `make test-long` runs it. The name of such a test begins with TestLong.
func takesLong(t *testing.T) {
	t.Helper()
	if os.Getenv("LONG_TESTS") == "" {
		t.Skip("takes minutes a cloud: make test-long runs it")
	}
}

// stack is a copy of one of the project's stacks, with its own home, state and simulated clouds.
type stack struct {
	t           *testing.T
	name        string
	folder      string
	environment []string
	// cli is the Pulumi CLI that runs the stack's program.
	cli string
	// said is everything that any command printed.
	said bytes.Buffer
}

// policyPack is the variable that names the policy pack of the CLI's commands.
const policyPack = "PULUMI_OPTION_POLICY_PACK"

// passphrase encrypts the secrets of every stack here.
const passphrase = "correct horse battery staple"

// newStack initializes the stack in a new folder, on a provider. Tests of different stacks run side by side.
func newStack(t *testing.T, name, provider string) *stack {
	t.Helper()
	s := prepare(t, name, "new", func() *stack {
		s := newFolder(t, name, "", cli)
		s.pulumi("stack", "init", name, "--secrets-provider", "hashivault://tests")
		return s
	})
	s.set("provider", provider)
	return s
}

// running returns a stack that is up with the settings, which are keys and values in turn.
func running(t *testing.T, name, provider string, settings ...string) *stack {
	t.Helper()
	return prepare(t, name, strings.Join(append(settings, provider), "\n"), func() *stack {
		s := newStack(t, name, provider)
		for i := 0; i < len(settings); i += 2 {
			s.set(settings[i], settings[i+1])
		}
		s.up()
		s.nodes()
		return s
	})
}

// preparation is a stack that tests copy. Its folder is empty if it could not be made.
type preparation struct {
	once   sync.Once
	folder string
}

var preparations sync.Map

// prepare returns a stack in a state of that name. The first test that asks for it makes it, and each gets a copy of the
// stack's state, its clouds and its stack file.
func prepare(t *testing.T, name, state string, create func() *stack) *stack {
	t.Helper()
	found, _ := preparations.LoadOrStore(name+"\n"+state, &preparation{})
	ready := found.(*preparation)
	ready.once.Do(func() {
		folder := filepath.Join(prepared, fmt.Sprintf("%x", sha256.Sum256([]byte(name+"\n"+state))))
		create().copyTo(folder)
		ready.folder = folder
	})
	require.NotEmpty(t, ready.folder, "another test has failed to prepare the stack")
	s := newFolder(t, name, "", cli)
	(&stack{t: t, name: name, folder: ready.folder}).copyTo(s.folder)
	return s
}

// copyTo copies the stack into a folder.
func (s *stack) copyTo(folder string) {
	s.t.Helper()
	for _, part := range []string{"state", "store"} {
		require.NoError(s.t, os.CopyFS(filepath.Join(folder, part), os.DirFS(s.path(part))))
	}
	file := "Pulumi." + s.name + ".yaml"
	text, err := os.ReadFile(s.path(file))
	require.NoError(s.t, err)
	require.NoError(s.t, os.WriteFile(filepath.Join(folder, file), text, 0o600))
}

// newFolder prepares a stack of the program in a folder of the repository, which the CLI runs.
func newFolder(t *testing.T, name, program, cli string) *stack {
	t.Helper()
	folder := sandbox.Sandbox{Root: repository, Folder: t.TempDir(), Stack: name, Program: program, CLI: cli}
	require.NoError(t, folder.Create())
	return &stack{t: t, name: name, folder: folder.Folder, cli: cli, environment: append(folder.Environment(),
		"SIMULATOR_SECRETS="+secrets,
		"PULUMI_CONFIG_PASSPHRASE="+passphrase,
		// Where no simulator serves the nodes, nobody dials them: their addresses may be those of others.
		"HTTPS_PROXY=http://127.0.0.1:1",
		// The commands are short and small: collecting garbage less often takes an eighth off the tests.
		"GOGC=400",
		// The policy pack takes a third of a preview. TestPolicy runs it in the engine, and tests/graph on every setting.
		policyPack+"=", "POLICY=",
	)}
}

// nyc1 is the cloud's own name of the region nyc1.
var nyc1 = map[string]string{"aws": "us-east-1", "gcp": "us-east4", "digitalocean": "nyc1"}

// fixtures are a network, and a key for disks where the cloud has keys, that were there before the program.
type fixtures struct {
	ID, Key   string
	SubnetIDs []string
}

// createFixtures creates a network and a key with the arguments of `simulator create-fixtures`: the cloud's region, a
// range, and what else it takes.
func (s *stack) createFixtures(arguments ...string) fixtures {
	s.t.Helper()
	out, err := s.try(nil, "simulator", append([]string{"create-fixtures"}, arguments...)...)
	require.NoError(s.t, err)
	var made fixtures
	require.NoError(s.t, json.Unmarshal([]byte(out), &made))
	return made
}

func (s *stack) path(elements ...string) string {
	return filepath.Join(append([]string{s.folder}, elements...)...)
}

// patience is many times what any command takes.
const patience = 5 * time.Minute

// command prepares a command of the stack's, in its folder and environment.
func (s *stack) command(ctx context.Context, environment []string, name string, arguments ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, name, arguments...)
	// exec looks names up in our own PATH, not in the stack's.
	switch name {
	case "pulumi":
		command.Path, command.Err = s.cli, nil
	case "infra":
		command.Path, command.Err = filepath.Join(repository, ".bin", name), nil
	case "simulator":
		command.Path, command.Err = filepath.Join(repository, ".bin", "simulator", name), nil
	case "talosctl":
		command.Path, command.Err = os.Executable()
		environment = append(environment, toolVariable+"="+name)
	}
	command.Dir = s.folder
	command.Env = append(append([]string{}, s.environment...), environment...)
	return command
}

// onlyTheLastState spares half of an up's processor time, which goes into writing the whole state anew for each
// resource. It is for commands that nothing kills.
const onlyTheLastState = "PULUMI_SKIP_CHECKPOINTS=true"

// try runs a command in the stack's folder and returns what it printed.
func (s *stack) try(environment []string, name string, arguments ...string) (stdout string, err error) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	command := s.command(ctx, append([]string{onlyTheLastState}, environment...), name, arguments...)
	// A command that hangs says where.
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGQUIT) }
	command.WaitDelay = 10 * time.Second
	var out, diagnostics bytes.Buffer
	command.Stdout, command.Stderr = &out, &diagnostics
	err = command.Run()
	// What the test itself asks for in clear does not count as said.
	if !strings.Contains(strings.Join(arguments, " "), "--show-secrets") {
		s.said.Write(out.Bytes())
	}
	s.said.Write(diagnostics.Bytes())
	if err != nil {
		err = fmt.Errorf("%s %s: %w\n%s%s", name, strings.Join(arguments, " "), err, out.String(), diagnostics.String())
	}
	return out.String(), err
}

func (s *stack) pulumi(arguments ...string) string {
	s.t.Helper()
	out, err := s.try(nil, "pulumi", append(arguments, "--non-interactive", "--color", "never")...)
	require.NoError(s.t, err)
	return out
}

// set changes a setting of the stack file, as a person would write it; value is YAML.
func (s *stack) set(key, value string) {
	s.t.Helper()
	var file map[string]any
	text, err := os.ReadFile(s.path("Pulumi." + s.name + ".yaml"))
	require.NoError(s.t, err)
	require.NoError(s.t, yaml.Unmarshal(text, &file))
	var parsed any
	require.NoError(s.t, yaml.Unmarshal([]byte(value), &parsed))
	file["config"].(map[string]any)["inferadb:"+key] = parsed
	text, err = yaml.Marshal(file)
	require.NoError(s.t, err)
	require.NoError(s.t, os.WriteFile(s.path("Pulumi."+s.name+".yaml"), text, 0o600))
}

func (s *stack) up(arguments ...string) {
	s.t.Helper()
	s.pulumi(append([]string{"up", "--yes", "--skip-preview"}, arguments...)...)
}

// startUp starts an up that lasts, because the clouds take a tenth of their time, and waits until it holds the stack's
// lock.
func (s *stack) startUp() (up *exec.Cmd, ended chan error) {
	s.t.Helper()
	up = s.command(context.Background(), []string{"SIMULATOR_LATENCY=0.1"},
		"pulumi", "up", "--yes", "--skip-preview", "--non-interactive", "--color", "never")
	require.NoError(s.t, up.Start())
	ended = make(chan error, 1)
	go func() { ended <- up.Wait() }()
	require.Eventually(s.t, func() bool { return len(s.locks()) > 0 }, time.Minute, 10*time.Millisecond)
	return up, ended
}

// failingUp is an up under a fault of the simulator; it returns what was printed.
func (s *stack) failingUp(fault string) string {
	s.t.Helper()
	_, err := s.try([]string{"SIMULATOR_FAULT=" + fault}, "pulumi", "up", "--yes", "--skip-preview", "--non-interactive", "--color", "never")
	require.Error(s.t, err)
	return err.Error()
}

// steps counts what a preview would do: "create aws:ec2/vpc:Vpc". What stays the same is left out.
type steps map[string]int

func (s *stack) preview(arguments ...string) steps {
	s.t.Helper()
	var plan struct {
		Steps []struct{ Op, URN string }
	}
	require.NoError(s.t, json.Unmarshal([]byte(s.pulumi(append([]string{"preview", "--json"}, arguments...)...)), &plan))
	require.NotEmpty(s.t, plan.Steps)
	planned := steps{}
	for _, step := range plan.Steps {
		if step.Op != "same" {
			planned[step.Op+" "+typeOf(step.URN)]++
		}
	}
	return planned
}

// typeOf is a resource's own type: the last of the types in a URN.
func typeOf(urn string) string {
	parts := strings.Split(urn, "::")
	types := strings.Split(parts[2], "$")
	return types[len(types)-1]
}

// settled says that there is nothing more to do: for the program, and against the clouds.
func (s *stack) settled() {
	s.t.Helper()
	assert.Empty(s.t, s.preview(), "a second preview")
	s.pulumi("refresh", "--yes", "--skip-preview", "--expect-no-changes")
}

// nodes asks the simulator for its machines, and expects all to be ready nodes of their clusters.
func (s *stack) nodes() []node {
	s.t.Helper()
	out, err := s.try(nil, "simulator", "nodes", "--json")
	require.NoError(s.t, err)
	var nodes []node
	require.NoError(s.t, json.Unmarshal([]byte(out), &nodes))
	for _, n := range nodes {
		assert.True(s.t, n.Joined && n.Ready, "%s: %s", n.Node, n.Reason)
	}
	return nodes
}

// node is a machine as the simulator reports it.
type node struct {
	Cluster, Node, Role, Reason string
	// Machine is its id in the cloud.
	Machine       string
	Joined, Ready bool
	Labels        map[string]string
	// Elsewhere has why its pods do not reach those of connected regions; empty if they do.
	Elsewhere map[string]string
}

// export is the state as `pulumi stack export` writes it, in clear if asked.
func (s *stack) export(arguments ...string) map[string]any {
	s.t.Helper()
	var state map[string]any
	if len(arguments) > 0 {
		require.NoError(s.t, json.Unmarshal([]byte(s.pulumi(append([]string{"stack", "export"}, arguments...)...)), &state))
		return state
	}
	// What is not in clear is in the file, and the CLI takes half a second to start.
	files, err := filepath.Glob(s.path("state", ".pulumi", "stacks", "*", s.name+".json"))
	require.NoError(s.t, err)
	require.Len(s.t, files, 1)
	text, err := os.ReadFile(files[0])
	require.NoError(s.t, err)
	require.NoError(s.t, json.Unmarshal(text, &state))
	checkpoint := state["checkpoint"].(map[string]any)
	return map[string]any{"version": state["version"], "deployment": checkpoint["latest"]}
}

// resources are those of the state, in clear if asked.
func (s *stack) resources(arguments ...string) []map[string]any {
	s.t.Helper()
	var resources []map[string]any
	for _, item := range s.export(arguments...)["deployment"].(map[string]any)["resources"].([]any) {
		resources = append(resources, item.(map[string]any))
	}
	return resources
}

// destroy takes the stack down as docs/change.md says, and expects that nothing is left.
func (s *stack) destroy() {
	s.t.Helper()
	if before := s.export(); strings.Contains(fmt.Sprint(before), "protect:true") {
		// Without a preview, what is not protected would be deleted first; an operator's environment skips previews.
		_, err := s.try(nil, "pulumi", "destroy", "--yes", "--skip-preview=false", "--non-interactive", "--color", "never")
		require.ErrorContains(s.t, err, "protect", "a protected stack is not destroyed by accident")
		require.Equal(s.t, before["deployment"].(map[string]any)["resources"], s.export()["deployment"].(map[string]any)["resources"])
		s.set("protection", "false")
		s.up()
	}
	s.pulumi("destroy", "--yes", "--skip-preview")
	_, err := s.try(nil, "simulator", "resources", "--expect-empty")
	assert.NoError(s.t, err)
	assert.NotContains(s.t, s.export()["deployment"], "resources", "the state is empty")
}
