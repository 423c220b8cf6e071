// Package tools tests the scripts that put the pinned tools into .bin.
package tools

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// compiler stands for the go command: it compiles a program that says so, of two packages, or fails as told.
const compiler = `#!/bin/sh
case $1 in
list) echo example.com/a; echo example.com/b; exit ;;
esac
echo "$@" >> "$GO_LOG"
echo example.com/a
[ -z "$GO_FAILS" ] || { echo "a.go:1:2: undefined: x"; exit 2; }
echo example.com/b
while [ "$1" != -o ]; do shift; done
printf '#!/bin/sh\necho compiled\n' > "$2"
chmod +x "$2"
`

// checkout returns a folder with the scripts, and a go command on PATH. The release of each platform is in it, of which
// checksums.txt has the checksum.
func checkout(t *testing.T) (folder string, release []byte) {
	t.Helper()
	folder = t.TempDir()
	write := func(name string, text []byte) {
		path := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, text, 0o755))
	}
	for _, name := range []string{
		"Pulumi.yaml", "tools/tools.sh", "tools/build.sh", "tools/pulumi/go.mod", "tools/pulumi-language-go/go.mod",
	} {
		text, err := os.ReadFile(filepath.Join("..", name))
		require.NoError(t, err)
		write(name, text)
	}
	write("path/go", []byte(compiler))
	release = archive(t, "#!/bin/sh\necho released\n")
	pinned, err := os.ReadFile("pulumi/checksums.txt")
	require.NoError(t, err)
	sum := fmt.Sprintf("%x", sha256.Sum256(release))
	write("tools/pulumi/checksums.txt", regexp.MustCompile(`(?m)^\w+`).ReplaceAll(pinned, []byte(sum)))
	return folder, release
}

// archive packs a CLI as Pulumi's releases do.
func archive(t *testing.T, cli string) []byte {
	t.Helper()
	var packed bytes.Buffer
	zip := gzip.NewWriter(&packed)
	files := tar.NewWriter(zip)
	for _, name := range []string{"pulumi/pulumi-language-go", "pulumi/pulumi"} {
		require.NoError(t, files.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(cli))}))
		_, err := files.Write([]byte(cli))
		require.NoError(t, err)
	}
	require.NoError(t, files.Close())
	require.NoError(t, zip.Close())
	return packed.Bytes()
}

// tools runs the script in a checkout, and returns what it printed, and what go was asked to compile.
func tools(t *testing.T, folder, releases string, environment ...string) (printed, compiled string) {
	t.Helper()
	log := filepath.Join(folder, "go.log")
	command := exec.Command(filepath.Join(folder, "tools", "tools.sh"))
	command.Env = append(os.Environ(), "PATH="+filepath.Join(folder, "path")+":"+os.Getenv("PATH"), "GO_LOG="+log,
		"TOOLS=pinned", "RELEASES="+releases)
	command.Env = append(command.Env, environment...)
	out, err := command.CombinedOutput()
	require.NoError(t, err, "%s", out)
	text, err := os.ReadFile(log)
	require.NoError(t, err)
	return string(out), string(text)
}

// TestAReleaseIsTaken downloads the CLI from a server of the test, and compiles only the language host.
func TestAReleaseIsTaken(t *testing.T) {
	t.Parallel()
	folder, release := checkout(t)
	var asked string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked = r.URL.Path
		_, _ = w.Write(release)
	}))
	defer server.Close()
	printed, compiled := tools(t, folder, server.URL)
	assert.Contains(t, printed, "Pulumi released is in .bin")
	assert.Regexp(t, `^/(v3[.\d]+)/pulumi-v3[.\d]+-(linux|darwin)-(x64|arm64)\.tar\.gz$`, asked)
	assert.NotContains(t, compiled, "cmd/pulumi")
	assert.Contains(t, compiled, "pulumi-language-go")
	assert.NoDirExists(t, filepath.Join(folder, ".bin", "download"))
}

// TestWithoutAReleaseTheCLIIsCompiled tries each reason for which there may be none, and expects an answer soon.
func TestWithoutAReleaseTheCLIIsCompiled(t *testing.T) {
	t.Parallel()
	silent := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch strings.Split(r.URL.Path, "/")[1] {
		case "other":
			_, _ = w.Write(archive(t, "#!/bin/sh\necho stolen\n"))
		case "silent":
			<-silent
		default:
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	t.Cleanup(func() { close(silent) })
	for name, c := range map[string]struct{ releases, said, tools string }{
		"another file":    {releases: server.URL + "/other", said: "does not have the checksum in tools/pulumi/checksums.txt"},
		"no answer":       {releases: server.URL + "/silent", said: "Operation too slow"},
		"not found":       {releases: server.URL, said: "404"},
		"no server":       {releases: "http://127.0.0.1:1", said: "Failed to connect"},
		"source is asked": {releases: server.URL, tools: "source"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			folder, _ := checkout(t)
			from := time.Now()
			environment := []string{}
			if c.tools != "" {
				environment = append(environment, "TOOLS="+c.tools)
			}
			printed, compiled := tools(t, folder, c.releases, environment...)
			assert.Less(t, time.Since(from), 30*time.Second)
			assert.Contains(t, printed, c.said)
			assert.Contains(t, printed, "from source")
			assert.Contains(t, printed, "Pulumi compiled is in .bin")
			assert.Contains(t, compiled, "version.Version=v3.")
		})
	}
}

// TestEveryPlatformHasAChecksum expects those of the version that is compiled otherwise.
func TestEveryPlatformHasAChecksum(t *testing.T) {
	module, err := os.ReadFile("pulumi/go.mod")
	require.NoError(t, err)
	version := regexp.MustCompile(`github.com/pulumi/pulumi/pkg/v3 (v\S+)`).FindSubmatch(module)
	require.NotNil(t, version)
	text, err := os.ReadFile("pulumi/checksums.txt")
	require.NoError(t, err)
	var files []string
	for line := range strings.Lines(string(text)) {
		found := regexp.MustCompile(`^[0-9a-f]{64}  (\S+)\n$`).FindStringSubmatch(line)
		require.NotNil(t, found, line)
		files = append(files, found[1])
	}
	var wanted []string
	for _, platform := range []string{"darwin-arm64", "darwin-x64", "linux-arm64", "linux-x64"} {
		wanted = append(wanted, fmt.Sprintf("pulumi-%s-%s.tar.gz", version[1], platform))
	}
	assert.Equal(t, wanted, slices.Sorted(slices.Values(files)), "run: make versions")
}

// TestTheHostSharesLibraries: the first build compiles what the language host and the program both need once, if they
// need the same version of it. These are the libraries that gRPC is made of.
func TestTheHostSharesLibraries(t *testing.T) {
	libraries := regexp.MustCompile(`(?m)^\t(google\.golang\.org/(?:grpc|protobuf|genproto/googleapis/rpc)|golang\.org/x/(?:net|sys|text)) (\S+)`)
	versions := func(file string) (all []string) {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, found := range libraries.FindAllStringSubmatch(string(text), -1) {
			all = append(all, found[1]+"@"+found[2])
		}
		return all
	}
	wanted := versions("../go.mod")
	require.Len(t, wanted, 6)
	assert.ElementsMatch(t, wanted, versions("pulumi-language-go/go.mod"), "run: go get -C tools/pulumi-language-go %s",
		strings.Join(wanted, " "))
}

// TestCompilingSaysWhatFails passes on what the compiler says, and its exit code.
func TestCompilingSaysWhatFails(t *testing.T) {
	t.Parallel()
	folder, _ := checkout(t)
	build := exec.Command(filepath.Join(folder, "tools", "build.sh"), filepath.Join(folder, "program"), "-ldflags=-w -s", ".")
	build.Env = append(os.Environ(), "PATH="+filepath.Join(folder, "path")+":"+os.Getenv("PATH"), "GO_FAILS=1",
		"GO_LOG="+filepath.Join(folder, "go.log"))
	out, err := build.CombinedOutput()
	var exit *exec.ExitError
	require.ErrorAs(t, err, &exit)
	assert.Equal(t, 2, exit.ExitCode())
	assert.Equal(t, "Compiling program ...\na.go:1:2: undefined: x\n", string(out))
}
