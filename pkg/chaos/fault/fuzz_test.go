package fault

import (
	"encoding/json"
	"testing"

	"whitewater/pkg/wire"
)

// FuzzFault: every valid fault can be added to a link, and the JSON that the API shows for it is valid too.
func FuzzFault(f *testing.F) {
	for _, seed := range []string{
		`{"type":"drop"}`, `{"type":"delay","delay_ms":1e300}`, `{"type":"duplicate","copies":3,"jitter_ms":5,"distribution":"pareto"}`,
		`{"type":"reorder","window":2}`, `{"type":"corrupt","field":"Term","value":{"a":[1,-1,1e400]}}`, `{"type":"hold","kind":"response","nth":2}`,
		`{"type":"error","match":"Term > 1 && len(Entries) > 0","count":1}`, `{"type":"corrupt","field":"x","value":null}`,
		`{"type":"corrupt","field":"Term"}`, `{"type":"corrupt","field":"Entries","value":[{"a":-1.5}]}`,
	} {
		f.Add([]byte(seed))
	}
	frame, err := wire.ParseFrame([]byte("\x94\x00\x01\xa1M\x91\x82\xa4Term\x07\xa7Entries\x92\xc0\xc0"))
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var sent Fault
		if json.Unmarshal(text, &sent) != nil || sent.Validate() != nil {
			return
		}
		active, err := New(sent, Site{Seed: 1, Link: "l", Generation: 1})
		if err != nil {
			t.Fatalf("%s is valid and cannot be in force: %v", text, err)
		}
		d := active.Decide(active.count("M"), "M", frame.Body)
		if _, ok := d.Corrupted(frame); !ok && d.Applied && active.Type == Corrupt {
			t.Fatalf("%s counts as applied, but produces no valid frame", text)
		}
		again, err := json.Marshal(active.Shown())
		if err != nil {
			t.Fatal(err)
		}
		var back Fault
		if err := json.Unmarshal(again, &back); err != nil {
			t.Fatalf("%s is shown as %s: %v", text, again, err)
		}
		if err := back.Validate(); err != nil {
			t.Fatalf("%s is shown as %s: %v", text, again, err)
		}
	})
}
