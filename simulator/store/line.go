package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"slices"
)

// A line of the journal is JSON. The values of the Talos part are most of it, and a process needs the latest of each at
// most. So they are written last and between tabs, which JSON allows between values and nowhere in them: a reader finds
// them without parsing them. Lines of former versions have no tabs, and are parsed as a whole.
const tab = "\t"

// line returns a record as a line of the journal.
func (r record) line() ([]byte, error) {
	keys, values := slices.Sorted(maps.Keys(r.Talos)), r.Talos
	r.Talos = nil
	text, err := json.Marshal(r)
	if err != nil || len(keys) == 0 {
		return append(text, '\n'), err
	}
	line := bytes.NewBuffer(text[:len(text)-1])
	if line.Len() > 1 {
		line.WriteByte(',')
	}
	before := `"talos":{`
	for _, key := range keys {
		name, _ := json.Marshal(key)
		line.WriteString(before + tab + string(name) + ":" + tab)
		if values[key] == nil {
			line.WriteString("null")
		} else if err := json.Compact(line, values[key]); err != nil {
			return nil, err
		}
		before = tab + ","
	}
	line.WriteString(tab + "}}\n")
	return line.Bytes(), nil
}

// readLine returns the record of a line, which must not change afterwards.
func readLine(line []byte) (r record, err error) {
	// The first part ends where the keys begin. Each key has three more: its name, its value, and what follows.
	parts := bytes.Split(line, []byte(tab))
	if len(parts) == 1 {
		err = json.Unmarshal(line, &r)
		return r, err
	}
	if err := json.Unmarshal(slices.Concat(parts[0], []byte("}}")), &r); err != nil {
		return r, err
	}
	if len(parts)%3 != 1 || r.Talos == nil {
		return r, errors.New("a line has tabs where none belong")
	}
	for entry := range slices.Chunk(parts[1:], 3) {
		var key string
		if err := json.Unmarshal(bytes.TrimSuffix(entry[0], []byte(":")), &key); err != nil {
			return r, err
		}
		r.Talos[key] = entry[1]
	}
	return r, nil
}
