package lifecycle

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// serveRepository serves the last commit of this repository at https://example.com/infra.git, as GitHub would, and
// returns the environment in which git finds it there.
func serveRepository(t *testing.T) []string {
	t.Helper()
	git, err := exec.LookPath("git")
	require.NoError(t, err)
	root := t.TempDir()
	runIn(t, root, git, "clone", "--quiet", "--bare", repository, filepath.Join(root, "infra.git"))
	// https://git-scm.com/docs/git-http-backend
	server := httptest.NewTLSServer(&cgi.Handler{
		Path: git, Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + root, "GIT_HTTP_EXPORT_ALL=1"},
	})
	t.Cleanup(server.Close)
	// The certificate of package httptest is for example.com. Whatever a client wants to reach, the proxy connects it to
	// the server.
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		upstream, err := net.Dial("tcp", server.Listener.Addr().String())
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer upstream.Close()
		client, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer client.Close()
		fmt.Fprint(client, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(upstream, client) }()
		_, _ = io.Copy(client, upstream)
	}))
	t.Cleanup(proxy.Close)
	certificate := filepath.Join(root, "certificate.pem")
	block := &pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}
	require.NoError(t, os.WriteFile(certificate, pem.EncodeToMemory(block), 0o600))
	return []string{"HTTPS_PROXY=" + proxy.URL, "SSL_CERT_FILE=" + certificate}
}

// module finds the SDKs of the clouds and their versions in go.mod. The plugin's SDK tells Pulumi to install the plugins.
var module = regexp.MustCompile(`github\.com/pulumi\w*/pulumi-(\w+)/sdk\S* v(\S+)`)

// installSimulator installs the simulator's plugins in place of those that Pulumi would download.
func (s *stack) installSimulator() {
	s.t.Helper()
	text, err := os.ReadFile(filepath.Join(repository, "go.mod"))
	require.NoError(s.t, err)
	for _, found := range module.FindAllStringSubmatch(string(text), -1) {
		file := filepath.Join(repository, ".bin", "simulator", "pulumi-resource-"+found[1])
		s.pulumi("plugin", "install", "resource", found[1], found[2], "--file", file)
	}
}

// pluginSource is what `pulumi package add` gets in place of the repository's address at GitHub.
const pluginSource = "https://example.com/infra.git/cmd/pulumi-resource-inferadb"

// useRepository lets the CLI fetch and compile the plugin, as somebody does who uses a change of their own. Each command
// links it anew.
func (s *stack) useRepository() {
	s.t.Helper()
	released, err := exec.LookPath("pulumi")
	if err != nil {
		s.t.Skip("only the language host of a release compiles plugins; install the Pulumi CLI")
	}
	s.cli = released
	s.environment = append(s.environment, serveRepository(s.t)...)
	s.environment = append(s.environment,
		"PATH="+filepath.Dir(released)+":"+filepath.Join(repository, ".bin")+":"+os.Getenv("PATH"),
		"PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=false")
	s.installSimulator()
}

// TestLongYAMLWithThePluginOfARepository does what TestAProgramInYAML does with a plugin that make built.
func TestLongYAMLWithThePluginOfARepository(t *testing.T) {
	takesLong(t)
	s, program := newProgram(t, "YAML")
	s.useRepository()
	s.writeProject(program + "packages: {}\n")
	s.pulumi("stack", "init", s.name, "--secrets-provider", "passphrase")
	s.pulumi("package", "add", pluginSource)
	project, err := os.ReadFile(s.path("Pulumi.yaml"))
	require.NoError(t, err)
	require.Contains(t, string(project), "inferadb: example.com/infra.git/cmd/pulumi-resource-inferadb@")
	s.takeThroughLife(func(from, to string) {
		edited := strings.Replace(string(project), from, to, 1)
		require.NoError(t, os.WriteFile(s.path("Pulumi.yaml"), []byte(edited), 0o600))
	}, func() {})
}

// TestLongGoWithTheModuleOfARepository builds the page's program with the module that git has, which lacks the files of other
// modules.
func TestLongGoWithTheModuleOfARepository(t *testing.T) {
	takesLong(t)
	const name = "github.com/inferadb/infra"
	project := newProject(t)
	for variable, value := range map[string]string{
		"GOPRIVATE": name, "GOSUMDB": "off", "GOFLAGS": "-trimpath -buildvcs=false -modcacherw",
		"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "url." + repository + ".insteadOf", "GIT_CONFIG_VALUE_0": "https://" + name,
	} {
		t.Setenv(variable, value)
	}
	runIn(t, project, "go", "mod", "edit", "-droprequire="+name, "-dropreplace="+name)
	runIn(t, project, "go", "get", "-tool", name+"/cmd/infra@"+runIn(t, repository, "git", "rev-parse", "HEAD"))
	t.Cleanup(func() { os.RemoveAll(runIn(t, project, "go", "list", "-m", "-f", "{{.Dir}}", name)) })
	program := readSections(t, filepath.Join("docs", "component.md"))["Go"][1].text
	write := func(text string) {
		require.NoError(t, os.WriteFile(filepath.Join(project, "main.go"), []byte(text), 0o600))
	}
	write(program)
	assert.Contains(t, runIn(t, project, "go", "tool", "infra", "cost", "--stack", "staging"), "US dollars per month")
	require.NoError(t, os.WriteFile(filepath.Join(project, "Pulumi.staging.yaml"), []byte("config: {}\n"), 0o600))
	s := newOwnStack(t, project, "staging")
	s.takeThroughLife(func(string, string) {
		write(strings.Replace(program, "Min: 3", "Min: 4", 1))
		runIn(t, project, "go", "build", "-o", filepath.Join(filepath.Dir(s.cli), "program"), ".")
	}, func() {})
}

// runIn runs a command in a folder, and returns what it printed.
func runIn(t *testing.T, folder, name string, arguments ...string) string {
	t.Helper()
	command := exec.Command(name, arguments...)
	command.Dir = folder
	var diagnostics bytes.Buffer
	command.Stderr = &diagnostics
	out, err := command.Output()
	require.NoError(t, err, "%s %s: %s", name, arguments, diagnostics.String())
	return strings.TrimSpace(string(out))
}
