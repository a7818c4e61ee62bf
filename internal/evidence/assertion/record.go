package assertion

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"strings"
	"unicode"
)

// Kind says what an assertion demands.
type Kind string

// The kinds of assertions.
const (
	Always              Kind = "always"                // it is reached, and never false
	AlwaysOrUnreachable Kind = "always or unreachable" // it is never false
	Sometimes           Kind = "sometimes"             // it is true once
	Reachable           Kind = "reachable"             // it is reached once
	Unreachable         Kind = "unreachable"           // it is never reached
)

// Record is what a program has reported about an assertion. Its texts are short, printable lines.
type Record struct {
	Kind    Kind
	ID      string // the same in all records of one property
	Message string
	Code    string // as in "main.apply (node.go:31)"; "": not reported
	Details string // JSON, or its beginning; "": none
	Hit     bool   // false: the record only says that the assertion exists
	True    bool   // its condition; true for a place that is reachable, and false for one that is not

	Line int   // where the record begins, from 1
	End  int64 // the offset after it
}

// Breaks reports whether this one record refutes its property.
func (r Record) Breaks() bool { return r.Hit && !r.True && r.Kind != Sometimes }

// The most runes of a text in a Record.
const (
	maxMessage = 300
	maxDetails = 2000
)

// fields is the object under the key antithesis_assert.
type fields struct {
	ID        string `json:"id"`
	Message   string `json:"message"`
	Type      string `json:"assert_type"`
	Hit       *bool  `json:"hit"`
	MustHit   *bool  `json:"must_hit"`
	Condition *bool  `json:"condition"`

	code, details string
}

// errTorn means that a member is not JSON.
var errTorn = errors.New("torn")

// add reads one member of the object, such as `"hit": true`. "cut" means that the text is only its beginning.
func (f *fields) add(member []byte, cut bool) error {
	key, value, _ := bytes.Cut(member, []byte(":"))
	value = bytes.TrimSpace(value)
	name := string(bytes.Trim(key, "\" \t\r\n"))
	switch {
	case name == "details": // it need not be JSON: Python writes NaN
		if text := string(value); text != "null" && text != "{}" {
			f.details = text
		}
	case cut && name == "message":
		f.Message = strings.TrimPrefix(string(value), `"`)
	case cut && name == "id":
		f.ID = strings.TrimPrefix(string(value), `"`)
	case cut:
	case name == "location":
		f.code = codeOf(value)
	default:
		err := json.Unmarshal(fmt.Appendf(nil, "{%s}", member), f)
		if _, wrongType := errors.AsType[*json.UnmarshalTypeError](err); wrongType {
			return fmt.Errorf("%s has the wrong type: %s", line(name, maxMessage), line(string(value), maxMessage))
		} else if err != nil {
			return errTorn
		}
	}
	return nil
}

func codeOf(location []byte) string {
	var l struct {
		File, Function string
		Line           json.Number `json:"begin_line"`
	}
	_ = json.Unmarshal(location, &l) // an assertion counts without its place, too
	place := l.File
	if l.Function != "" && place != "" {
		place = path.Base(place)
	}
	if place != "" && l.Line != "" && l.Line != "0" {
		place += ":" + l.Line.String()
	}
	if l.Function != "" && place != "" {
		return l.Function + " (" + place + ")"
	}
	return l.Function + place
}

// record checks that the fields say enough to judge them.
func (f *fields) record() (Record, error) {
	r := Record{
		ID: line(cmp.Or(f.ID, f.Message), maxField), Message: line(cmp.Or(f.Message, f.ID), maxMessage),
		Code: line(f.code, maxMessage), Details: line(f.details, maxDetails),
	}
	switch {
	case f.Type == "always" && (f.MustHit == nil || *f.MustHit):
		r.Kind = Always
	case f.Type == "always":
		r.Kind = AlwaysOrUnreachable
	case f.Type == "sometimes":
		r.Kind = Sometimes
	case f.Type != "reachability":
		return r, fmt.Errorf("assert_type is %q, not always, sometimes or reachability", line(f.Type, maxMessage))
	case f.MustHit == nil:
		return r, errors.New("must_hit is missing")
	case *f.MustHit:
		r.Kind, f.Condition = Reachable, new(true)
	default:
		r.Kind, f.Condition = Unreachable, new(false)
	}
	switch {
	case f.Hit == nil:
		return r, errors.New("hit is missing")
	case *f.Hit && f.Condition == nil:
		return r, errors.New("condition is missing")
	}
	r.Hit, r.True = *f.Hit, *f.Hit && *f.Condition
	return r, nil
}

// line makes one printable line of at most so many runes.
func line(text string, most int) string {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }), " ")
	runes := []rune(text)
	if len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return string(runes)
}
