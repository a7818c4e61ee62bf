package assertion

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// written returns a line with its fields in the order of the SDK for Go.
func written(message, kind string, hit, mustHit, condition bool, details string) string {
	return fmt.Sprintf(`{"antithesis_assert":{"location":{"class":"main","function":"book","file":"/src/shop.go","begin_line":7,"begin_column":0},`+
		`"details":%s,"assert_type":%q,"display_type":"","message":%q,"id":%[3]q,"hit":%t,"must_hit":%t,"condition":%t}}`+"\n",
		details, kind, message, hit, mustHit, condition)
}

func scan(t interface{ Fatal(...any) }, file io.Reader) (all []Record, d Damage) {
	d, err := Scan(file, func(r Record) { all = append(all, r) })
	if err != nil {
		t.Fatal(err)
	}
	return all, d
}

func TestScan_Kinds(t *testing.T) {
	for _, c := range []struct {
		kind                    string
		hit, mustHit, condition bool
		want                    Kind
		breaks                  bool
	}{
		{"always", true, true, true, Always, false},
		{"always", true, true, false, Always, true},
		{"always", false, true, false, Always, false},
		{"always", true, false, false, AlwaysOrUnreachable, true},
		{"sometimes", true, true, false, Sometimes, false},
		{"reachability", true, true, false, Reachable, false},
		{"reachability", true, false, true, Unreachable, true},
		{"reachability", false, false, false, Unreachable, false},
	} {
		got, damage := scan(t, strings.NewReader(`{"antithesis_sdk":{}}`+"\n"+written("paid", c.kind, c.hit, c.mustHit, c.condition, `{"a":["}",1]}`)))
		if len(got) != 1 || damage != (Damage{}) {
			t.Fatalf("%+v: %+v, %+v", c, got, damage)
		}
		if r := got[0]; r.Kind != c.want || r.Breaks() != c.breaks || r.Message != "paid" || r.Code != "book (shop.go:7)" || r.Details != `{"a":["}",1]}` || r.Line != 2 {
			t.Errorf("%+v: %+v", c, r)
		}
	}
}

func TestScan_OtherWriters(t *testing.T) {
	for name, text := range map[string]string{
		"spaces, BOM and CRLF": "\uFEFF" + `{"antithesis_assert": {"id": "x", "assert_type": "always", "hit": true, "condition": false, "details": {"v": NaN}}}` + "\r\n",
		"several lines":        "{\n \"antithesis_assert\" : {\n  \"message\": \"x\",\n  \"assert_type\": \"always\",\n  \"hit\": true,\n  \"condition\": false\n }\n}",
		"torn in its details":  `{"antithesis_assert":{"id":"x","assert_type":"always","hit":true,"must_hit":true,"condition":false,"details":{"a":"b`,
		"a record in a string": written("x", "always", true, true, false, fmt.Sprintf("%q", written("y", "always", true, true, false, "{}"))),
		"control characters":   strings.Replace(written("x", "always", true, true, false, "{}"), `"message":"x"`, `"message":"\u001bx\n"`, 1),
	} {
		if got, damage := scan(t, strings.NewReader(text)); len(got) != 1 || !got[0].Breaks() || got[0].Message != "x" || damage != (Damage{}) {
			t.Errorf("%s: %+v, %+v", name, got, damage)
		}
	}
}

func TestScan_NamesWhatIsWrong(t *testing.T) {
	for members, want := range map[string]string{
		`"assert_type":"always","hit":true`:                     "line 1: condition is missing",
		`"assert_type":"always","hit":true,"condition":"false"`: `line 1: condition has the wrong type: "false"`,
		`"assert_type":"never"`:                                 `line 1: assert_type is "never", not always, sometimes or reachability`,
	} {
		got, damage := scan(t, strings.NewReader(`{"antithesis_assert":{`+members+"}}\n"+written("x", "always", true, true, true, "{}")))
		if len(got) != 1 || fmt.Sprint(damage.Wrong) != want {
			t.Errorf("%s: %+v, %+v", members, got, damage)
		}
	}
}

func TestScan_AHugeRecordCounts(t *testing.T) {
	huge := written(strings.Repeat("m", 1<<16), "always", true, true, false, `{"condition":true,"log":"`+strings.Repeat(`\"`, 2<<20)+`"}`)
	got, _ := scan(t, strings.NewReader(huge+written("next", "always", true, true, true, "{}")))
	if len(got) != 2 || !got[0].Breaks() || len([]rune(got[0].Details)) != maxDetails || !strings.HasPrefix(got[0].Message, "mmm") || got[1].Message != "next" {
		t.Errorf("%d records: %.500v", len(got), got)
	}
}

func TestScan_TornRecordsLoseNoOther(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var file strings.Builder
		var want []string
		for i := range rapid.IntRange(1, 8).Draw(t, "records") {
			text := written(fmt.Sprint("whole ", i), "always", true, true, false, `{"a":"\\","b":[1,{}]}`)
			if rapid.Bool().Draw(t, "torn") {
				text = written("torn", "always", true, true, true, `{"a":"\\","b":[1,{}]}`)
				text = text[:rapid.IntRange(0, len(text)-3).Draw(t, "at")] + rapid.SampledFrom([]string{"", "\n", "\x00\x00", `{"event":{"condition":false}}` + "\n"}).Draw(t, "then")
			} else {
				want = append(want, fmt.Sprint("whole ", i))
			}
			file.WriteString(text)
		}
		records, damage := scan(t, strings.NewReader(file.String()))
		var got []string
		for _, r := range records {
			got = append(got, r.Message)
		}
		if !slices.Equal(got, want) || damage.Wrong != nil {
			t.Fatalf("got %q and %v, want %q, in\n%s", got, damage, want, &file)
		}
	})
}

func FuzzScan(f *testing.F) {
	f.Add(written("x", "always", true, true, false, `{"a":1}`))
	f.Fuzz(func(t *testing.T, before string) {
		got, _ := scan(t, strings.NewReader(before+written("last", "always", true, true, false, "{}")))
		if len(got) == 0 || got[len(got)-1].Message != "last" {
			t.Errorf("the last record is lost: %+v", got)
		}
	})
}

func TestPrepare_EachStartHasItsOwnFiles(t *testing.T) {
	run := filepath.Join(t.TempDir(), "[run]")
	home := filepath.Join(run, "n1")
	for range 2 {
		variables, err := Prepare(home, home, "main")
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(strings.TrimPrefix(variables[0], "ANTITHESIS_SDK_LOCAL_OUTPUT="), []byte("x"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got := Files(run); len(got) != 2 || got[0].Home != "n1" || got[0].Start != "main" || got[1].Path != "n1/assertions/main.2/local.jsonl" {
		t.Errorf("%+v", got)
	}
}
