package match

import (
	"maps"
	"math"
	"strings"
	"testing"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// encode returns v as a body.
func encode(t testing.TB, v any) []byte {
	t.Helper()
	var b []byte
	h := new(codec.MsgpackHandle)
	h.WriteExt = true // bin and str8
	if err := codec.NewEncoderBytes(&b, h).Encode(v); err != nil {
		t.Fatal(err)
	}
	return b
}

type entry struct {
	Term uint64
	Kind int
	Data []byte
}

// sample is a body with values of all kinds.
var sample = map[string]any{
	"Term": uint64(4), "Huge": uint64(math.MaxUint64), "Big": uint64(1 << 40), "Minus": -3, "Half": 0.5, "Single": float32(0.25),
	"LeaderID": "n1", "Bin": []byte("n1"), "Granted": true, "Nothing": nil,
	"Entries": []entry{{4, 1, []byte("one")}, {4, 2, []byte("two")}, {5, 2, nil}}, "None": []entry{}, "Numbers": []int{1, 2, 3},
	"Map": map[string]any{"a": 1, "b": map[string]any{"c": "d"}}, "odd name": 7,
}

func TestEval(t *testing.T) {
	body := encode(t, sample)
	for want, texts := range map[bool]string{
		true: `
			true
			Granted
			!false && not (1 > 2)
			Term > 3 && len(Entries) > 0
			Term == 4 and Term != 5 and Term >= 4 and Term <= 4 and 3 < Term < 5
			Big == 1099511627776 && Minus < -2.5 && Half < 1 && Single == 0.25 && Huge != nil
			LeaderID == "n1" && Bin == "n1" && Bin == LeaderID && LeaderID < "n2"
			Nothing == nil && Missing == nil && Granted != nil && len(Nothing) == 0 && len(Missing) == 0
			LeaderID != 1 && Granted != 1 && Entries != nil && Term != "4"
			len(LeaderID) == 2 && len(Map) == 2 && len("abc") == 3
			Entries[0].Term == 4 && Entries[2]["Term"] == 5 && Entries[-1].Kind == 2 && Numbers[Numbers[0]] == 2
			Missing?.x == nil && Entries[1].Data == "two" && Entries[2].Data == nil
			any(Entries, .Kind == 2) && !any(Entries, .Kind == 3) && any(Numbers, # > 2)
			!any(None, true) && !any(Missing, true) && !any(Nothing, true)
			Map.a == 1 && Map.b.c == "d" && Map["b"]["c"] == "d" && $env["odd name"] == 7`,
		false: `
			false
			Term
			LeaderID
			Missing
			Term > 4
			Term > "a"
			!(Term > LeaderID)
			Missing > 3
			!(Missing > 3)
			Granted && Term
			Granted > 0
			len(Term) >= 0
			Term.x == nil
			Entries[3] == nil
			any(Numbers, #)
			any(Numbers, .x == 1)`,
	} {
		for text := range strings.Lines(texts) {
			if text = strings.TrimSpace(text); text == "" {
				continue
			}
			p, err := Compile(text)
			if err != nil {
				t.Error(err)
			} else if got := p.Eval(body); got != want {
				t.Errorf("%s: %v", text, got)
			}
		}
	}
}

func TestEval_NestedConditions(t *testing.T) {
	body := encode(t, map[string]any{"Nested": [][]int{{1}, nil, {2, 3}}, "Thousand": make([]int, 1<<10), "Long": make([]int, 60_000)})
	for text, want := range map[string]bool{
		"any(Nested, any(#, # == 3))":                               true,
		"any(Nested, #index == 2 && any(#, #index == 1 && # == 3))": true,
		"any(Nested, #index == 2 && any(#, #index == 0 && # == 3))": false,
		"any(Nested, any(#, # == 4))":                               false,
		"all(Nested, none(#, # > 3)) && one(Nested, one(#, # > 2))": true,
		"count(Nested, count(#, # > 0) > 0) == 2":                   true,
		"any(Nested, any(#, # == 9) || any(#, any(Long, # == 0)))":  true,
		"any(Long, any(Long, any(Long, # == 0)))":                   true,  // only the tests that are made count
		"none(Thousand, any(Thousand, # == 1))":                     true,  // as much as 1ab35f1 could do
		"none(Long, any(Long, any(Long, any(Long, # == 1))))":       false, // true, but beyond the budget
		"count(Long, count(Long, true) == 1) == 0":                  false, // the same
	} {
		p, err := Compile(text)
		if err != nil {
			t.Error(err)
		} else if got := p.Eval(body); got != want {
			t.Errorf("%s: %v", text, got)
		}
	}
}

func TestEval_StrangeBodies(t *testing.T) {
	for _, tc := range []struct {
		text, hex string
		want      bool
	}{
		{"b == 2", "81a16202", true},
		{"b == 2", "82c4016109c4016202", true}, // keys as binaries
		{"b == 2", "8301a1780a05a16202", true}, // keys that are numbers
		{"true", "dfffffffffa16202", false},    // pairs are missing
		{"true", "81a162ddffffffff01", false},  // elements are missing
		{"true", "82a178c1a16202", false},      // nothing begins with c1
		{"true", "", false},
		{"b == nil", "93010203", false},
	} {
		p, err := Compile(tc.text)
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Eval(unhex(t, tc.hex)); got != tc.want {
			t.Errorf("%s on %s: %v", tc.text, tc.hex, got)
		}
	}
}

func TestCompile_Refuses(t *testing.T) {
	for text, want := range map[string]string{
		"":                             `expression "", character 1: unexpected token EOF: write comparisons`,
		"Term >":                       `character 6: unexpected token EOF: write`,
		"len(Entries)":                 "expected bool, but got int",
		`3 > "a"`:                      "character 3: invalid operation: > (mismatched types int and string)",
		"lne(Entries) > 0":             "there is no function lne",
		"Map.frob() == 1":              "there is no function Map.frob",
		strings.Repeat(" ", maxText+1): "it has 1025 bytes, at most 1024",
	} {
		p, err := Compile(text)
		if err == nil {
			t.Errorf("%q compiled: %v", text, p)
		} else if !strings.Contains(err.Error(), want) {
			t.Errorf("%q:\n got %v\nwant %s", text, err, want)
		}
	}
}

func TestSummary(t *testing.T) {
	got := Summary(encode(t, sample))
	want := map[string]any{
		"Term": 4, "Huge": uint64(math.MaxUint64), "Big": 1 << 40, "Minus": -3, "Half": 0.5, "Single": 0.25, "LeaderID": "n1", "Bin": "n1",
		"Granted": true, "Nothing": 0, "Entries": 3, "None": 0, "Numbers": 3, "odd name": 7,
	}
	if !maps.Equal(got, want) {
		t.Errorf("summary %v\nwant    %v", got, want)
	}
	if got := Summary(encode(t, map[string]any{"Long": strings.Repeat("x", 65), "Binary": []byte{0xff}})); len(got) != 0 {
		t.Errorf("long and binary texts are shown: %v", got)
	}
	for _, body := range []string{"", "\x93\x01\x02\x03", "\x82\xa1a"} {
		if got := Summary([]byte(body)); len(got) != 0 {
			t.Errorf("%q has the fields %v", body, got)
		}
	}
}
