package gcp

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLabelsHaveUpTo63Characters(t *testing.T) {
	longest := strings.Repeat("é", 63)
	assert.True(t, isLabel(longest, longest))
	assert.True(t, isLabel("a", ""))
	for _, wrong := range [][2]string{{longest + "a", "a"}, {"a", longest + "a"}, {"", "a"}, {"1", "a"}, {"a", "A"}} {
		assert.False(t, isLabel(wrong[0], wrong[1]), wrong)
	}
}
