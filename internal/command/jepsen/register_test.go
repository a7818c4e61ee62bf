package jepsen

import (
	"strings"
	"testing"

	"whitewater/internal/check"
)

func TestRegisters_NameTheKind(t *testing.T) {
	for _, c := range []struct{ model, history, want string }{
		{"cas-register", "0 do write 1; 0 do write 2; 1 do read 1; 1 do read 2", check.KindStaleRead},
		{"cas-register", "0 do write 1; 0 do write 2; 1 do read 1; 1 do cas [1 3]", check.KindLostWrite},
		{"cas-register", "0 do write 1; 0 do write 2; 1 do read 1", ""},
		{"cas-register", "0 invoke write 1; 0 fail write 1; 1 do read 1", check.KindRefusedWrite},
		{"cas-register", "0 do write 1; 1 do read 2", check.KindUnwrittenValue},
		{"kv", `0 do append "a"; 1 do get "aa"`, check.KindAppliedTwice},
		{"kv", `0 invoke put "a"; 0 fail put "a"; 1 do get "a"`, ""},
	} {
		judged, err := Judge(t.Context(), strings.NewReader(file(c.history)), Options{Model: c.model})
		if err != nil {
			t.Fatal(err)
		}
		if f := judged.Finding; f.Verdict != check.Fail || f.Kind != c.want {
			t.Errorf("%s: %s as %q, want %q", c.history, f.Verdict, f.Kind, c.want)
		}
	}
}
