package scenario

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the tables in docs/scenarios.md")

// TestDocs_Actions: the page lists the actions of steps, and what each needs from a system.
func TestDocs_Actions(t *testing.T) {
	table := "| action | what it does | effect | needs |\n| --- | --- | --- | --- |\n"
	for _, d := range (Step{}).actions() {
		effects := ""
		if f, ok := d.action.(faultAction); ok {
			effects = "`" + strings.Join(f.effects(), "`, `") + "`"
		}
		table += fmt.Sprintf("| `%s: %s` | %s | %s | %s |\n", d.key, d.form(), d.does, effects, needsCell(d.action))
	}
	rewriteTable(t, "actions", func(string) string { return table })
}

// TestDocs_Conditions: the page says what each condition of await needs from a system.
func TestDocs_Conditions(t *testing.T) {
	row := regexp.MustCompile("(?m)^(\\| `([^`]+)`[^|]*\\|[^|]*\\|).*$")
	example := strings.NewReplacer("NODES", "n1", "NAME", "x", "TIME", "1s", "TEXT", "x", "N", "1")
	const trigger = "{trigger: {when: {method: M}, do: [{reset: {from: n1}}]}, name: x}\n  - " // for the condition fired
	rewriteTable(t, "needs", func(table string) string {
		return row.ReplaceAllStringFunc(table, func(line string) string {
			cells := row.FindStringSubmatch(line)
			s, err := Parse("f", []byte("name: x\ndescription: y\nexpect: {ok: {get: 1}}\ntimeline:\n  - "+trigger+"await: {"+example.Replace(cells[2])+"}\n"))
			if err != nil {
				t.Fatal(err)
			}
			return cells[1] + " " + needsCell(s.Timeline[1].action) + " |"
		})
	})
}

// needsCell names what an action needs, by the keys of the system file if there are any.
func needsCell(a action) string {
	var names []string
	if a, ok := a.(needing); ok {
		for _, n := range a.needs() {
			name := "raftnode"
			if n != needEvents {
				_, key, _ := strings.Cut(strings.TrimSuffix(string(n), ")"), "(")
				name = "`" + key + "`"
			}
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// rewriteTable compares the table after the page's comment of this name with what change makes of it. With -update it writes the page.
func rewriteTable(t *testing.T, name string, change func(table string) string) {
	t.Helper()
	const page = "../../../docs/scenarios.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile("<!-- " + name + `: .*\n((?:\|.*\n)+)`).FindStringSubmatch(string(text))
	if found == nil {
		t.Fatalf("%s has no table of %s", page, name)
	}
	switch want := change(found[1]); {
	case *update:
		if err := os.WriteFile(page, []byte(strings.Replace(string(text), found[1], want, 1)), 0o644); err != nil {
			t.Fatal(err)
		}
	case want != found[1]:
		t.Errorf("the table in %s must be as follows; run go test -update and review the difference:\n%s", page, want)
	}
}
