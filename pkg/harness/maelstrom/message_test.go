package maelstrom

import (
	"bytes"
	"encoding/json"
	"io"
	"reflect"
	"strings"
	"testing"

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
	list := "[" + strings.Repeat("1,", limits.MaxValues) + "1]"
	for body, want := range map[string]string{
		`{"type":"gossip","messages":` + list + `}`:   "the limits are",
		`{"type":"` + strings.Repeat("t", 300) + `"}`: "300 bytes",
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
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		m, err := newReader(bytes.NewReader(text)).next()
		if err != nil {
			return
		}
		frame, err := encode(m)
		if err != nil {
			return
		}
		parsed, err := wire.ParseFrame(frame)
		if err != nil {
			t.Fatal(err)
		}
		got, err := decode(m.Dest, parsed.Body)
		if err != nil {
			t.Fatalf("%s became %x: %v", m.Body, frame, err)
		}
		var want, have map[string]any
		if json.Unmarshal(m.Body, &want) != nil || json.Unmarshal(got.Body, &have) != nil {
			t.Fatalf("%s became %s", m.Body, got.Body)
		}
		delete(want, fieldSrc)
		if got.Src != m.Src || !reflect.DeepEqual(want, have) {
			t.Fatalf("%s of %q became %s of %q", m.Body, m.Src, got.Body, got.Src)
		}
	})
}
