package memo

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestATextIsDecodedOnce(t *testing.T) {
	cache, calls := &Cache[int]{}, 0
	number := func(text []byte) (int, error) { calls++; return strconv.Atoi(string(text)) }
	for range 2 {
		text := []byte("1")
		value, err := Decode(cache, text, number)
		assert.NoError(t, err)
		assert.Equal(t, 1, value)
		text[0] = 'x'
		_, err = Decode(cache, text, number)
		assert.Error(t, err, "a text that was edited is another one")
	}
	assert.Equal(t, 2, calls)
}

func TestAFullCacheStartsAnew(t *testing.T) {
	cache := &Cache[int]{}
	for _, letter := range []string{"a", "b", "c"} {
		_, err := Decode(cache, strings.Repeat(letter, limit/2), func(text string) (int, error) { return len(text), nil })
		assert.NoError(t, err)
	}
	assert.Len(t, cache.results, 1)
}
