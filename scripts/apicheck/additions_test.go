package main

import (
	"strings"
	"testing"
)

func TestCheckAdditions(t *testing.T) {
	const (
		aliases  = "import \"m/internal/c\"\ntype T = c.T\n"
		internal = "type T struct{ F int }\nfunc (T) Inner() (i I) { return }\ntype I struct{}\n"
	)
	with := func(public, hidden, other string) map[string]string {
		return map[string]string{"pkg/harness/a": aliases + public, "internal/c": internal + hidden, "pkg/raft": other}
	}
	old := module(t, with("", "", ""))
	for name, c := range map[string]struct {
		now        map[string]string
		list, want string // want is a part of the error; "": there is none
	}{
		"function":             {with("func New() {}", "", ""), "", "pkg/harness/a.New"},
		"listed function":      {with("func New() {}", "", ""), "# why\npkg/harness/a.New\n", ""},
		"method of an alias":   {with("", "func (*T) M() {}", ""), "", ".M"},
		"method of its result": {with("", "func (I) N() {}", ""), "", ".N"},
		"internal function":    {with("", "func New() {}", ""), "", ""},
		"outside the harness":  {with("", "", "func New() {}"), "", ""},
	} {
		err := checkAdditions(old, module(t, c.now), c.list)
		if (err == nil) != (c.want == "") || (err != nil && !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
