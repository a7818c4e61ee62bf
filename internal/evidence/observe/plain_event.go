package observe

import (
	"bytes"
	"strconv"
)

// decodePlainEvent decodes the events about log entries, which are nearly all events of a busy node, several times faster than
// encoding/json. It returns false for any line that has other fields, spaces or escapes, and for a damaged line.
func decodePlainEvent(line []byte) (e Event, ok bool) {
	s := plainScanner{rest: line}
	s.expect(`{"seq":`)
	e.Seq = s.number()
	s.expect(`,"inc":`)
	e.Inc = s.text()
	s.expect(`,"mono":`)
	e.Mono = int64(s.number())
	s.expect(`,"node":`)
	e.Node = s.text()
	s.expect(`,"term":`)
	e.Term = s.number()
	s.expect(`,"event":`)
	e.Event = s.text()
	for !s.failed && !s.skip("}") {
		switch {
		case s.skip(`,"first":`):
			e.First = s.number()
		case s.skip(`,"last":`):
			e.Last = s.number()
		case s.skip(`,"role":`):
			e.Role = s.text()
		case s.skip(`,"durable":true`):
			e.Durable = true
		case s.skip(`,"durable":false`):
			e.Durable = false
		case s.skip(`,"entries":[`):
			e.Entries = s.entries()
		default:
			s.failed = true
		}
	}
	return e, !s.failed && len(s.rest) == 0
}

// plainScanner reads JSON without spaces and escapes. Once it has failed, its results mean nothing.
type plainScanner struct {
	rest   []byte
	failed bool
}

// skip reads prefix if it comes next.
func (s *plainScanner) skip(prefix string) (found bool) {
	s.rest, found = bytes.CutPrefix(s.rest, []byte(prefix))
	return found
}

func (s *plainScanner) expect(prefix string) { s.failed = !s.skip(prefix) || s.failed }

// number reads an integer that fits an int64 and is not negative.
func (s *plainScanner) number() uint64 {
	digits := s.while(func(c byte) bool { return '0' <= c && c <= '9' })
	n, err := strconv.ParseUint(string(digits), 10, 63)
	s.failed = s.failed || err != nil || len(digits) > 1 && digits[0] == '0'
	return n
}

func (s *plainScanner) text() string {
	s.expect(`"`)
	text := s.while(func(c byte) bool { return ' ' <= c && c <= '~' && c != '"' && c != '\\' })
	s.expect(`"`)
	return string(text)
}

// entries reads a list of at least one entry, after its opening bracket.
func (s *plainScanner) entries() []Entry {
	var entries []Entry
	for more := true; more && !s.failed; more = s.skip(",") {
		s.expect("[")
		term := s.number()
		s.expect(",")
		entries = append(entries, Entry{term, s.number()})
		s.expect("]")
	}
	s.expect("]")
	return entries
}

func (s *plainScanner) while(belongs func(byte) bool) (read []byte) {
	n := 0
	for n < len(s.rest) && belongs(s.rest[n]) {
		n++
	}
	read, s.rest = s.rest[:n], s.rest[n:]
	return read
}
