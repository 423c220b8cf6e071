package main

import (
	"testing"

	"github.com/inferadb/infra/operate/progress"
	"github.com/stretchr/testify/assert"
)

func TestBenchAgainstACommandNeedsAStack(t *testing.T) {
	t.Chdir("../..")
	out, code := infra(t, "bench", "--against", "false hunter2")
	assert.Equal(t, progress.Refused, code)
	assert.Contains(t, out, "STACK: is missing")
	assert.NotContains(t, out, "hunter2")
}
