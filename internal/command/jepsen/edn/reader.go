package edn

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strconv"
)

// Limits of one value. A list at the top level does not count as a value.
const (
	MaxDepth = 200
	MaxBytes = 128 << 20
	MaxItems = 16 << 20 // at all depths together
)

// Error is a mistake in the input.
type Error struct {
	Line   int
	Reason string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Reason) }

// Reader reads values.
type Reader struct {
	in   io.Reader
	json bool
	err  error // the first error; nothing is read after it
	eof  bool

	buffer     []byte
	start, pos int // in buffer: where the current value begins, and the next byte
	line       int
	tree       // of the current value

	closer byte // of the list at the top level; 0: outside
	opened int  // line of that list
}

// The classes of bytes.
const (
	inToken = iota
	space
	punctuation
)

var classes = [256]uint8{
	' ': space, '\t': space, '\r': space, '\n': space, '\f': space, ',': space,
	'(': punctuation, ')': punctuation, '[': punctuation, ']': punctuation, '{': punctuation, '}': punctuation, '"': punctuation, ';': punctuation,
}

// NewReader returns a reader of EDN, or of JSON. It skips a byte order mark.
func NewReader(in io.Reader, json bool) *Reader {
	r := &Reader{in: in, json: json, line: 1, buffer: make([]byte, 0, 64<<10)}
	if r.peek(0) == 0xEF && r.peek(1) == 0xBB && r.peek(2) == 0xBF {
		r.pos = 3
	} else if r.peek(0) >= 0xFE && r.peek(1) >= 0xFE {
		r.fail(1, "the file is UTF-16: save it as UTF-8")
	}
	return r
}

// Next returns the next value and its first line, or io.EOF. The value is valid until the next call.
func (r *Reader) Next() (Value, int, error) {
	for r.err == nil {
		r.nodes = r.nodes[:0]
		c := r.skip(0)
		r.start = r.pos
		switch {
		case c < 0 && r.closer != 0:
			r.fail(r.line, "the file ends before the %c of the list that begins in line %d", r.closer, r.opened)
		case c < 0 && r.err == nil:
			r.err = io.EOF
		case r.closer == 0 && (c == '[' || c == '('):
			r.closer, r.opened = closerOf(c), r.line
			r.pos++
		case r.closer != 0 && c == int(r.closer):
			r.closer = 0
			r.pos++
		default:
			line := r.line
			if r.value(c, 1); r.err == nil {
				r.source = r.buffer[r.start:r.pos]
				return r.at(0), line, nil
			}
		}
	}
	return Value{}, r.line, r.err
}

func closerOf(opener int) byte {
	switch opener {
	case '(':
		return ')'
	case '[':
		return ']'
	}
	return '}'
}

func (r *Reader) fail(line int, format string, args ...any) {
	if r.err == nil {
		r.err = &Error{line, fmt.Sprintf(format, args...)}
	}
}

// peek returns a byte ahead, or -1 at the end.
func (r *Reader) peek(ahead int) int {
	if i := r.pos + ahead; i < len(r.buffer) {
		return int(r.buffer[i])
	}
	return r.fill(ahead)
}

// fill is peek beyond the buffer. It keeps the current value in the buffer.
func (r *Reader) fill(ahead int) int {
	for r.pos+ahead >= len(r.buffer) {
		if r.eof || r.err != nil {
			return -1
		}
		if kept := r.buffer[r.start:]; len(r.buffer) == cap(r.buffer) {
			if len(kept) >= MaxBytes {
				r.fail(r.line, "a value is longer than the limit of %d MiB", MaxBytes>>20)
				return -1
			} else if r.start == 0 {
				r.buffer = make([]byte, 0, 2*len(kept))
			}
			r.buffer, r.pos, r.start = append(r.buffer[:0], kept...), r.pos-r.start, 0
		}
		n, err := r.in.Read(r.buffer[len(r.buffer):cap(r.buffer)])
		r.buffer = r.buffer[:len(r.buffer)+n]
		if r.eof = errors.Is(err, io.EOF); err != nil && !r.eof {
			r.fail(r.line, "%v", err)
		}
	}
	return int(r.buffer[r.pos+ahead])
}

// skip passes spaces, comments and discarded values, and returns the next byte.
func (r *Reader) skip(depth int) int {
	for comment := false; r.err == nil; {
		if depth == 0 {
			r.start = r.pos
		}
		c := r.peek(0)
		switch {
		case c < 0:
			return c
		case c == '\n':
			r.line++
			comment = false
		case classes[c] == space || comment || c == ':' && r.json:
		case c == ';' && !r.json:
			comment = true
		case c == '#' && !r.json && r.peek(1) == '_':
			r.pos += 2
			kept := len(r.nodes)
			r.inner(depth + 1)
			r.nodes = r.nodes[:kept]
			continue
		default:
			return c
		}
		r.pos++
	}
	return -1
}

// inner reads the value after a tag or a discard.
func (r *Reader) inner(depth int) {
	if !r.tooDeep(depth) {
		r.value(r.skip(depth), depth)
	}
}

func (r *Reader) tooDeep(depth int) bool {
	if depth > MaxDepth {
		r.fail(r.line, "values are nested deeper than the limit of %d", MaxDepth)
	}
	return depth > MaxDepth
}

// value reads the value that begins with the next byte, c.
func (r *Reader) value(c, depth int) {
	if len(r.nodes) >= MaxItems {
		r.fail(r.line, "a value has more items than the limit of %d", MaxItems)
		return
	}
	from := r.pos - r.start
	switch c {
	case -1:
		r.fail(r.line, "the file ends where a value must follow")
	case '[', '(':
		r.collection(List, closerOf(c), from, depth)
	case '{':
		r.collection(Map, '}', from, depth)
	case ']', ')', '}', ';':
		r.fail(r.line, "unexpected %c", c)
	case '"':
		r.text(from)
	case '#':
		r.dispatch(from, depth)
	default:
		if c == '\\' && r.peek(1) > ' ' { // a character, such as \]
			r.pos += 2
		}
		r.atom(from)
	}
}

// dispatch reads a value that begins with #.
func (r *Reader) dispatch(from, depth int) {
	switch c := r.peek(1); {
	case r.json || c < 0 || classes[c] != inToken && c != '{' && c != '"':
		r.fail(r.line, "unexpected #")
	case c == '{':
		r.pos++
		r.collection(Set, '}', from, depth)
	case c == '"':
		r.pos++
		r.text(from + 1)
	case c == '#' || c == '\'':
		r.atom(from)
	default:
		r.token()
		r.inner(depth + 1)
	}
}

func (r *Reader) collection(kind Kind, closer byte, from, depth int) {
	if r.tooDeep(depth) {
		return
	}
	index, line, items := len(r.nodes), r.line, int64(0)
	r.nodes = append(r.nodes, node{})
	r.pos++
	for {
		items += r.plainItems()
		c := r.skip(depth)
		if c == int(closer) {
			break
		} else if c < 0 {
			r.fail(line, "the file ends before the %c of a value that begins here", closer)
			return
		}
		r.value(c, depth+1)
		items++
	}
	r.pos++
	if kind == Map && items%2 != 0 {
		r.fail(line, "a map has a key without a value")
	}
	r.nodes[index].set(kind, items, from, r.pos-r.start, len(r.nodes)-index)
}

func (r *Reader) text(from int) {
	line, escaped := r.line, false
	for r.pos++; ; r.pos++ {
		c := r.peek(0)
		if c < 0 {
			r.fail(line, "a string that begins here has no closing quote")
			return
		} else if c == '"' && !escaped {
			break
		} else if c == '\n' {
			r.line++
		}
		escaped = c == '\\' && !escaped
	}
	r.pos++
	r.nodes = append(r.nodes, node{0, int32(from), int32(r.pos - r.start), 1, String})
}

// token passes the bytes up to the next space or punctuation.
func (r *Reader) token() {
	for {
		if r.pos = tokenEnd(r.buffer, r.pos); r.pos < len(r.buffer) || r.fill(0) < 0 {
			return
		}
	}
}

func (r *Reader) atom(from int) {
	r.token()
	text := r.buffer[r.start+from : r.pos]
	n := node{0, int32(from), int32(r.pos - r.start), 1, Atom}
	if text[0] == ':' {
		n.kind = Keyword
	} else if number, ok := integer(text); ok {
		n.kind, n.number = Integer, number
	} else if r.json && string(text) == "null" || !r.json && string(text) == "nil" {
		n.kind = Nil
	} else if r.json && string(text) != "true" && string(text) != "false" {
		if _, err := strconv.ParseFloat(string(text), 64); err != nil {
			r.fail(r.line, "%.40q is not a value of JSON", text)
		}
	}
	r.nodes = append(r.nodes, n)
}

func integer(text []byte) (n int64, ok bool) {
	if c := text[0]; c-'0' > 9 && c != '-' && c != '+' {
		return 0, false
	}
	for i, c := range text {
		if c-'0' > 9 || i >= maxPlainDigits {
			n, err := strconv.ParseInt(string(bytes.TrimSuffix(text, []byte("N"))), 10, 64)
			return n, err == nil
		}
		n = 10*n + int64(c-'0')
	}
	return n, true
}
