package edn

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func readAll(in io.Reader, json bool) (string, error) {
	var texts []string
	for r := NewReader(in, json); ; {
		v, _, err := r.Next()
		if errors.Is(err, io.EOF) {
			return strings.Join(texts, " | "), nil
		} else if err != nil {
			return "", err
		}
		texts = append(texts, v.String())
	}
}

var examples = []struct {
	json       bool
	text, want string
}{
	{false, "\uFEFF; a comment\r\n[{:b 1, :a nil}\r\n #_{:c [2]} {:d #_ #_ 1 2 -3N}]", "{:a nil, :b 1} | {:d -3}"},
	{false, `(#a.b.Op{:v #{2 1}, :t #inst "x"})`, `{:t "x", :v #{1 2}}`},
	{false, `{:v [1/2 1.5M ##Inf \] \space #"a\"" #object[A 0x1 "b;"] 99999999999999999999]}`, `{:v [1/2 1.5M ##Inf \] \space "a\"" [A 0x1 "b;"] 99999999999999999999]}`},
	{true, `[{"a":null,"b":[1,2.5,true],"c":"\u0041"}]`, `{"a" nil, "b" [1 2.5 true], "c" "A"}`},
	{false, `{:v [007 12x 3N 999999999999999999 9999999999999999999 "" "a\\" :a"b"4;c` + "\n]}", `{:v [7 12x 3 999999999999999999 9999999999999999999 "" "a\\" :a "b" 4]}`},
	{false, "{:a \"b\nc\" 1]", "line 2: unexpected ]"},
	{false, "{}\n{:a [1\n2}", "line 3: unexpected }"},
	{false, "{}\n{:a 1\n", "line 2: the file ends before the } of a value that begins here"},
	{false, "[{}\n{}", "line 2: the file ends before the ] of the list that begins in line 1"},
	{false, "\n{:a}", "line 2: a map has a key without a value"},
	{false, "{:a \"b\n}", "line 1: a string that begins here has no closing quote"},
	{true, `{"a":nil}`, `line 1: "nil" is not a value of JSON`},
	{false, strings.Repeat("[", 300), "line 1: values are nested deeper than the limit of 200"},
	{false, strings.Repeat("#_", 300), "line 1: values are nested deeper than the limit of 200"},
	{false, strings.Repeat("#a ", 300), "line 1: values are nested deeper than the limit of 200"},
}

func TestReader(t *testing.T) {
	for _, e := range examples {
		got, err := readAll(iotest.OneByteReader(strings.NewReader(e.text)), e.json)
		if err != nil {
			got = err.Error()
		}
		if got != e.want {
			t.Errorf("%.50q: got %s, want %s", e.text, got, e.want)
		}
	}
}

func TestReader_ValuesAcrossBuffers(t *testing.T) {
	long := "{:v [" + strings.Repeat("12345 ", 50_000) + "6]}"
	want := strings.Repeat("{:a 123} | ", 20_000) + long + " | {}"
	if got, err := readAll(strings.NewReader(strings.ReplaceAll(want, "|", "\n")), false); err != nil || got != want {
		t.Errorf("got %d bytes, want %d: %v", len(got), len(want), err)
	}
}

// FuzzReader: the result does not depend on how the bytes arrive, and each error has a line of the file.
func FuzzReader(f *testing.F) {
	for _, e := range examples {
		f.Add(e.text, e.json)
	}
	f.Fuzz(func(t *testing.T, text string, json bool) {
		whole, err := readAll(strings.NewReader(text), json)
		pieces, again := readAll(iotest.OneByteReader(strings.NewReader(text)), json)
		if whole != pieces || fmt.Sprint(err) != fmt.Sprint(again) {
			t.Errorf("%s (%v) at once, but %s (%v) in pieces", whole, err, pieces, again)
		}
		if e, ok := errors.AsType[*Error](err); err != nil && (!ok || e.Line < 1 || e.Line > 1+strings.Count(text, "\n")) {
			t.Errorf("an error without a line of the file: %v", err)
		}
	})
}
