package simulator

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/sandbox"
	"github.com/inferadb/infra/simulator/store"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestEveryCloudHasSandboxes compares the two places that know all clouds.
func TestEveryCloudHasSandboxes(t *testing.T) {
	assert.ElementsMatch(t, Providers(), append([]string{"talos"}, sandbox.Clouds...))
}

// TestNotesEndWithOtherHosts: where a name leads is in a file beside the journal.
func TestNotesEndWithOtherHosts(t *testing.T) {
	journal, err := store.Open(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, journal.Do(func(st *store.Store) error {
		notes := func() network.Notes { return Clouds(journal).Network(st).(network.Steady).Notes() }
		for _, hosts := range []string{"api one", "api other", ""} {
			notes()["found"] = true
			assert.Contains(t, notes(), "found")
			require.NoError(t, os.WriteFile(filepath.Join(journal.Directory(), "hosts"), []byte(hosts), 0o600))
			assert.NotContains(t, notes(), "found")
		}
		return nil
	}))
}
