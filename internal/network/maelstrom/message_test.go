package maelstrom

import (
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"testing"
	"unicode/utf8"

	"whitewater/pkg/wire"
)

func TestReader(t *testing.T) {
	in := newReader(strings.NewReader(`
{"src":"n1","dest":"n2","body":{"type":"read","msg_id":3}}
{"dest":"n2","body":[1]}
{"src":"n1","body":{}}
[]
oh
`))
	m, err := in.next()
	if err != nil || m.Src != "n1" || m.Dest != "n2" || m.header().Type != "read" || *m.header().MsgID != 3 {
		t.Fatalf("%+v, %v", m, err)
	}
	for _, want := range []error{errNoBody, errNoDest, errNoObject, errNoObject, io.EOF} {
		if _, err := in.next(); err == nil || !strings.Contains(err.Error(), want.Error()) {
			t.Errorf("%v, want %v", err, want)
		}
	}
	if _, err := newReader(strings.NewReader(strings.Repeat("x", maxLine+1))).next(); err == nil || !strings.Contains(err.Error(), "more than") {
		t.Errorf("a long line: %v", err)
	}
}

func TestEncode_Rejects(t *testing.T) {
	for body, want := range map[string]string{
		`{"text":"` + strings.Repeat("t", limits.MaxFrameBytes) + `"}`: "the limit is",
		`{"type":"` + strings.Repeat("t", 300) + `"}`:                  "300 bytes",
	} {
		if _, err := encode(Message{Src: "n1", Dest: "n2", Body: json.RawMessage(body)}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30s: %v, want %s", body, err, want)
		}
	}
}

// FuzzMessage: whatever a program writes is a message or an error, and another node receives a message unchanged.
func FuzzMessage(f *testing.F) {
	for _, seed := range []string{
		`{"src":"n1","dest":"n2","body":{"type":"read","msg_id":3,"key":[1.5,{"a":null}]}}`, `{"dest":"n2","body":{"type":7}}`, `{"dest":"n2","body":{"$src":1}}`, `{`, `[]`,
		`{"dest":"n2","body":{"z":1.0, "a":[1e400,-0,123456789012345678901234567890,"\ud800<"],"$text":2}}`,
		`{"dest":"n2","body":{"many":[` + strings.Repeat("1,", limits.MaxValues) + `1]}}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		m, err := newReader(bytes.NewReader(text)).next()
		if err != nil || !utf8.Valid(text) || len(m.header().Type) > 100 {
			return
		}
		frame, err := encode(m)
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := wire.ParseFrame(frame)
		if err != nil {
			t.Fatal(err)
		}
		got, err := decode(m.Dest, parsed.Body)
		if err != nil {
			t.Fatalf("%s became %x: %v", m.Body, frame, err)
		}
		if got.Src != m.Src || !bytes.Equal(got.Body, m.Body) {
			t.Fatalf("%s of %q became %s of %q", m.Body, m.Src, got.Body, got.Src)
		}
	})
}

func TestDecode_KeepsTheChangeOfAFault(t *testing.T) {
	frame, err := encode(Message{Src: "n1", Dest: "n2", Body: json.RawMessage(`{"type":"vote","term":3}`)})
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := wire.ParseFrame(bytes.Replace(frame, []byte("\xa4term\x03"), []byte("\xa4term\x04"), 1))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := decode("n2", parsed.Body); err != nil || got.Src != "n1" || string(got.Body) != `{"term":4,"type":"vote"}` {
		t.Errorf("%s of %q, %v", got.Body, got.Src, err)
	}
}
