package bench

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// compare runs two lines of the shell against each other in an empty folder.
func compare(ctx context.Context, t *testing.T, preview, against string) (printed string, err error) {
	t.Chdir(t.TempDir())
	var out strings.Builder
	err = Comparison{Preview: []string{"sh", "-c", preview}, Against: against, Pairs: 2}.Run(ctx, &out, &out)
	return out.String(), err
}

func TestTheSidesRunInTurn(t *testing.T) {
	printed, err := compare(t.Context(), t, "printf a >>turns; echo hunter2", "printf b >>turns; echo hunter2 >&2")
	require.NoError(t, err)
	turns, err := os.ReadFile("turns")
	require.NoError(t, err)
	assert.Equal(t, "ababab", string(turns))
	assert.Regexp(t, `\npair .*\n1 .*\n2 .*\nmedian `, printed, "the first pair does not count")
	assert.NotContains(t, printed, "hunter2")
}

func TestOnlyThePreviewHasTheProgramOfThisCheckout(t *testing.T) {
	t.Setenv("INFERADB_PROGRAM", "ours")
	_, err := compare(t.Context(), t, `test "$INFERADB_PROGRAM" = ours`, `test -z "$INFERADB_PROGRAM"`)
	assert.NoError(t, err)
}

func TestASideThatFailsEndsTheMeasurement(t *testing.T) {
	printed, err := compare(t.Context(), t, "echo there is no stack >&2; exit 2", "touch ran")
	assert.Regexp(t, `(?s)^the preview: exit status 2; .*\nthere is no stack$`, err)
	assert.NoFileExists(t, "ran")
	assert.NotContains(t, printed, "median")

	printed, err = compare(t.Context(), t, "true", "echo hunter2; echo hunter2 >&2; test ! -e ran && touch ran")
	require.ErrorContains(t, err, "AGAINST: exit status 1; run it by itself")
	assert.NotContains(t, printed+err.Error(), "hunter2")
	assert.NotContains(t, printed, "median")

	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	_, err = compare(interrupted, t, "touch ran", "true")
	assert.ErrorContains(t, err, "interrupted")
	assert.NoFileExists(t, "ran")
}

// TestRatiosAreThoseOfPairs has medians whose ratio, 2 to 4, is not the median of the ratios.
func TestRatiosAreThoseOfPairs(t *testing.T) {
	took := func(wall, cpu time.Duration) measurement {
		return measurement{wall: wall * time.Second, cpu: cpu * time.Second}
	}
	var out strings.Builder
	require.NoError(t, printPairs(&out, []pair{
		{took(1, 3), took(4, 6)}, {took(2, 9), took(8, 6)}, {took(3, 6), took(2, 8)},
	}))
	assert.Equal(t, `pair     preview, s  against, s  ratio  preview, CPU s  against, CPU s  ratio
1        1.00        4.00        0.25   3.00            6.00            0.50
2        2.00        8.00        0.25   9.00            6.00            1.50
3        3.00        2.00        1.50   6.00            8.00            0.75
median   2.00        4.00        0.25   6.00            6.00            0.75
minimum  1.00        2.00        0.25   3.00            6.00            0.50
maximum  3.00        8.00        1.50   9.00            8.00            1.50
`, out.String())
}
