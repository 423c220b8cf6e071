// Package memo remembers what texts were decoded to. The simulator keeps everything as text, and looks at all of it
// again and again while little changes.
package memo

import "sync"

// limit is how many bytes of text a cache keeps. The configurations of 250 nodes take a quarter of it.
const limit = 16 << 20

// Cache has values by the text that they were decoded from, so none is ever out of date. A full one starts anew.
type Cache[V any] struct {
	mutex   sync.Mutex
	size    int
	results map[string]result[V]
}

type result[V any] struct {
	value V
	err   error
}

// Decode returns what decode makes of a text. All callers get the same value: who wants to edit it copies it first.
func Decode[T string | []byte, V any](c *Cache[V], text T, decode func(T) (V, error)) (V, error) {
	c.mutex.Lock()
	r, known := c.results[string(text)]
	c.mutex.Unlock()
	if known {
		return r.value, r.err
	}
	r.value, r.err = decode(text)
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.size += len(text); c.results == nil || c.size > limit {
		c.results, c.size = map[string]result[V]{}, len(text)
	}
	c.results[string(text)] = r
	return r.value, r.err
}
