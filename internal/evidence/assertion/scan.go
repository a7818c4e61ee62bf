package assertion

import (
	"errors"
	"fmt"
	"io"
)

const (
	// marker begins a record, but for white space. It cannot be a part of a string, in which its second quote would be escaped.
	marker = `"antithesis_assert":{`
	// maxField is how many bytes are kept of a field.
	maxField = 8 << 10
)

// Damage is what [Scan] could not read.
type Damage struct {
	Torn  int   // records that break off before they say enough, as after a kill
	Wrong error // about the first whole record that is no assertion
}

// Scan calls visit with each assertion in a file, and ignores all else.
func Scan(file io.Reader, visit func(Record)) (Damage, error) {
	s := scanner{visit: visit, line: 1}
	for buffer := make([]byte, 32<<10); ; {
		n, err := file.Read(buffer)
		for _, b := range buffer[:n] {
			s.step(b)
		}
		if err != nil {
			if s.finish(false); errors.Is(err, io.EOF) {
				err = nil
			}
			return s.damage, err
		}
	}
}

// scanner splits the object after a marker into its members.
type scanner struct {
	visit   func(Record)
	damage  Damage
	line    int
	offset  int64
	matched int // bytes of the marker

	began             int // the line of the record
	depth             int // of brackets; 0: outside a record
	inString, escaped bool
	member            []byte
	cut               bool // the member is longer
	fields            fields
	wrong             error
}

func (s *scanner) step(b byte) {
	s.offset++
	switch {
	case s.endsMarker(b):
		s.finish(false)
		s.began, s.depth, s.inString, s.escaped, s.member, s.cut, s.fields, s.wrong = s.line, 1, false, false, s.member[:0], false, fields{}, nil
	case s.depth > 0:
		s.collect(b)
	}
	if b == '\n' {
		s.line++
	}
}

func (s *scanner) endsMarker(b byte) bool {
	switch {
	case b == marker[s.matched]:
		s.matched++
	case s.matched >= len(marker)-2 && (b == ' ' || b == '\t' || b == '\r' || b == '\n'):
	case b == marker[0]:
		s.matched = 1
	default:
		s.matched = 0
	}
	if s.matched < len(marker) {
		return false
	}
	s.matched = 0
	return true
}

// collect takes a byte of a record.
func (s *scanner) collect(b byte) {
	switch {
	case b == 0 || b == '\n' && s.inString:
		s.finish(false)
		return
	case s.escaped:
		s.escaped = false
	case b == '"':
		s.inString = !s.inString
	case s.inString:
		s.escaped = b == '\\'
	case b == '{' || b == '[':
		s.depth++
	case s.depth > 1 && (b == '}' || b == ']'):
		s.depth--
	case s.depth == 1 && (b == ',' || b == '}'):
		s.endMember(b == '}')
		return
	}
	if s.cut = len(s.member) == maxField; !s.cut {
		s.member = append(s.member, b)
	}
}

func (s *scanner) endMember(last bool) {
	err := s.fields.add(s.member, s.cut)
	s.member, s.cut = s.member[:0], false
	if errors.Is(err, errTorn) {
		s.finish(false)
		return
	}
	if s.wrong == nil {
		s.wrong = err
	}
	if last {
		s.finish(true)
	}
}

// finish ends the record, if one has begun. One that is not whole still counts if it has a name and all that decides.
func (s *scanner) finish(whole bool) {
	if s.depth == 0 {
		return
	}
	s.depth = 0
	r, err := s.fields.record()
	if s.wrong != nil {
		err = s.wrong
	}
	switch {
	case err == nil && (whole || r.ID != "" && s.fields.MustHit != nil):
		r.Line, r.End = s.began, s.offset
		s.visit(r)
	case !whole:
		s.damage.Torn++
	case s.damage.Wrong == nil:
		s.damage.Wrong = fmt.Errorf("line %d: %w", s.began, err)
	}
}
