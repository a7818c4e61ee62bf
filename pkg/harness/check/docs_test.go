package check

import (
	"flag"
	"os"
	"regexp"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the column \"needs\" in docs/checks.md")

// TestDocs_Checks: the page has a row for every check, whose last cell says what the check needs from a system.
func TestDocs_Checks(t *testing.T) {
	const page = "../../../docs/checks.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range append(All(), Keyless()...) {
		needs := "`" + c.Judge(t.Context(), &Run{Missing: c.From}).Lacks + "`"
		switch c.From {
		case 0, Clients:
			needs = "nothing"
		case EventLog:
			needs = "raftnode"
		}
		row := regexp.MustCompile("(?m)^(\\| `" + c.Name + "` \\|[^|]*\\|) (.*) \\|$")
		switch cells := row.FindSubmatch(text); {
		case cells == nil:
			t.Errorf("%s has no row for the check %s", page, c.Name)
		case !*update && string(cells[2]) != needs:
			t.Errorf("%s must say that %s needs %s: run go test -update", page, c.Name, needs)
		}
		text = row.ReplaceAll(text, []byte("$1 "+needs+" |"))
	}
	if *update {
		if err := os.WriteFile(page, text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
