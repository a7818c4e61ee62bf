package wire

import (
	"bytes"
	"testing"
)

// Counted encodes and parses itself, and knows only its usual form.
type Counted struct {
	N      uint64
	Parsed bool `codec:"-"`
}

func (c Counted) AppendMsgpack(dst []byte) []byte {
	return AppendUint(AppendString(AppendMap(dst, 1), "N"), c.N+1)
}

func (c *Counted) ParseMsgpack(body []byte) bool {
	cursor := NewCursor(body)
	c.Parsed = true
	if cursor.Map() != 1 || string(cursor.Bytes()) != "N" {
		return false
	}
	c.N = cursor.Uint()
	return cursor.Done()
}

func TestAppender_ReplacesReflectionWithinTheLimits(t *testing.T) {
	limits := Limits{}.WithDefaults()
	e := newEncoder(newHandle(limits), limits)
	if err := e.encode(Counted{N: 1}); err != nil || !bytes.Equal(e.frame(nil), []byte("\x81\xa1N\x02")) {
		t.Errorf("%x, %v", e.frame(nil), err)
	}
	if e.limits.MaxValues = frameValues + 2; e.encode(Counted{}) == nil {
		t.Error("three values fit where two are allowed")
	}
}

func TestParser_LeavesOtherFormsToReflection(t *testing.T) {
	d := newDecoder(newHandle(Limits{}.WithDefaults()))
	for body, want := range map[string]Counted{"\x81\xa1N\x07": {7, true}, "\x82\xa1M\x01\xa1N\x07": {7, false}} {
		var got Counted
		if err := d.decode([]byte(body), &got); err != nil || got != want {
			t.Errorf("%x: %+v, %v", body, got, err)
		}
	}
	if err := d.decode([]byte("\x81\xa1N\xa1x"), new(Counted)); err == nil {
		t.Error("a string was read as a number")
	}
}

func TestCursor_FailsOnShortValues(t *testing.T) {
	for _, body := range []string{"", "\xa3ab", "\xc4\x05ab", "\xcd\x01", "\xdc\xff\xff\x01", "\xde", "\xc1"} {
		for name, read := range map[string]func(*Cursor) bool{
			"Bytes": func(c *Cursor) bool { return c.Bytes() == nil }, "Uint": func(c *Cursor) bool { return c.Uint() == 0 },
			"Array": func(c *Cursor) bool { return c.Array() == 0 }, "Map": func(c *Cursor) bool { return c.Map() == 0 },
		} {
			if c := NewCursor([]byte(body)); !read(c) || c.Done() {
				t.Errorf("%s has read %x", name, body)
			}
		}
	}
}
