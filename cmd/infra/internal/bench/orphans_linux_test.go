package bench

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// work is a script that takes a tenth of a second of processor time, however busy the machine is, and then says so.
const work = `while read -r _ _ _ _ _ _ _ _ _ _ _ _ _ user system _ </proc/$$/stat && [ $((user + system)) -lt 10 ]; do :; done
echo $$ >worked
`

func TestEveryDescendantCounts(t *testing.T) {
	require.NoError(t, adoptOrphans())
	const worked = "until [ -s worked ]; do sleep 0.05; done; "
	for name, line := range map[string]string{
		"waited for":          "sh work; true",
		"left behind":         "sh work &",
		"killed":              "(sh -c '. ./work; exec sleep 60' &); " + worked + "kill -9 $(cat worked)",
		"child of one killed": "sh -c 'sh work; exec sleep 60' & " + worked + "kill -9 $!",
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			require.NoError(t, os.WriteFile("work", []byte(work), 0o600))
			m, err := timedQuietly(t.Context(), nil, "sh", "-c", line)
			require.NoError(t, err)
			assert.GreaterOrEqual(t, m.cpu, 90*time.Millisecond)
			require.NoError(t, os.Remove("worked"))
			m, err = measure(exec.Command("sh", "-c", line))
			require.NoError(t, err)
			assert.GreaterOrEqual(t, m.cpu, 90*time.Millisecond, "in the tables too")
		})
	}
}

func TestAProcessThatStaysEndsTheMeasurement(t *testing.T) {
	const stays = "until [ -e end ]; do sleep 0.05; done &"
	for side, lines := range map[string][2]string{"the preview": {stays, "true"}, "AGAINST": {"true", stays}} {
		limit := orphansLimit
		orphansLimit = 0
		_, err := compare(t.Context(), t, lines[0], lines[1])
		orphansLimit = limit
		assert.ErrorContains(t, err, side+": a process that it started still runs")
		require.NoError(t, os.WriteFile("end", nil, 0o600))
		_, err = awaitOrphans(nil, time.Minute)
		assert.NoError(t, err)
	}
}

// TestAServerBesideIsNoOrphan: the simulated nodes run while a status is measured.
func TestAServerBesideIsNoOrphan(t *testing.T) {
	server := exec.Command("sleep", "60")
	require.NoError(t, server.Start())
	_, err := measure(exec.Command("true"))
	assert.NoError(t, err)
	require.NoError(t, server.Process.Kill())
	assert.ErrorContains(t, server.Wait(), "killed")
}
