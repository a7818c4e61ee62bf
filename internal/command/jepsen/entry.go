package jepsen

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/command/jepsen/edn"
)

// beginsAsJSON matches a first key and its colon. In EDN a colon after a string begins a keyword.
var beginsAsJSON = regexp.MustCompile(`^[\x{FEFF}\s\[{]*"[^"]*"\s*:([\s"\d\[{-]|null|true|false)`)

// open undoes gzip, and returns a reader for the format, which it detects if it is "".
func open(in io.Reader, format string) (*edn.Reader, error) {
	buffered := bufio.NewReader(in)
	if magic, _ := buffered.Peek(2); string(magic) == "\x1f\x8b" {
		unzipped, err := gzip.NewReader(buffered)
		if err != nil {
			return nil, err
		}
		buffered = bufio.NewReader(unzipped)
	}
	head, _ := buffered.Peek(buffered.Size()) // the reader meets an error again
	return edn.NewReader(buffered, format == "json" || format == "" && beginsAsJSON.Match(head)), nil
}

// entry is one map of the file. A field that it lacks is the zero Value.
type entry struct {
	kind, f, process, key, value, time, index, problem edn.Value
}

func (e *entry) field(name []byte) *edn.Value {
	switch string(name) {
	case "type":
		return &e.kind
	case "f":
		return &e.f
	case "process":
		return &e.process
	case "key":
		return &e.key
	case "value":
		return &e.value
	case "time", "timestamp":
		return &e.time
	case "index":
		return &e.index
	case "error":
		return &e.problem
	}
	return nil
}

// word returns a name without the capitals, spaces and colon that other languages than Clojure give it.
func word(v edn.Value) []byte {
	name := v.Name()
	for _, c := range name {
		if c < 'a' && c != '-' && c-'0' > 9 {
			return bytes.ToLower(bytes.TrimLeft(bytes.TrimSpace(name), ":"))
		}
	}
	return name
}

const maxIgnored = 8

// ignored has the first names of fields that mean nothing here. One of them may be why a history does not fit or fails.
type ignored []string

// parse finds the fields of an entry.
func (others *ignored) parse(v edn.Value, e *entry) error {
	*e = entry{}
	var timeName []byte
	for key, value := range v.Entries() {
		name := key.Name()
		field := e.field(name)
		if field == nil {
			name = word(key)
			field = e.field(name)
		}
		switch {
		case field == nil:
			if len(*others) < maxIgnored && len(name) <= 40 && !slices.ContainsFunc(*others, func(s string) bool { return s == string(name) }) {
				*others = append(*others, string(name))
			}
		case field == &e.time && !bytes.Equal(name, timeName):
			if string(timeName) != "time" {
				*field, timeName = value, name
			}
		case field.Present():
			return fmt.Errorf("the entry has the field %s twice", name)
		default:
			*field = value
		}
	}
	if e.kind.Kind() == edn.Nil {
		return fmt.Errorf("%.60q is not an operation: write a map with type, process, f and value", v.Source())
	}
	return nil
}

// remark returns the end of a message, or "".
func (others ignored) remark() string {
	if len(others) == 0 {
		return ""
	}
	return fmt.Sprintf("; the fields %q are ignored: only type, process, f, key, value and time count", strings.Join(others, ", "))
}
