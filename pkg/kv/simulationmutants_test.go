package kv

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"whitewater/mutants"
	"whitewater/pkg/raft/sim"
)

var update = flag.Bool("update", false, "rewrite the planted bugs and the trace in docs")

// mutantSeeds limits the simulated clusters per bug.
const mutantSeeds = 500

// The pages with generated parts.
const (
	bugsPage  = "../../docs/reference/catalogue.md"
	tracePage = "../../docs/project/testing.md"
)

// The commands that write those parts.
const (
	writeBugs  = "go run ./mutants/overlay test ./pkg/kv -run Mutants_Simulated -update"
	writeTrace = "go run ./mutants/overlay test ./pkg/kv -run Traces -update"
)

// TestMutants_Simulated: the simulator finds each planted bug, unless only another test can. With -update it writes the table.
func TestMutants_Simulated(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs thousands of clusters")
	}
	mutants.Use(t, "")
	table := "| bug | what goes wrong | seen in | caught by | seeds |\n|---|---|---|---|---|\n"
	for _, m := range allMutants(t) {
		folder, function, _ := strings.Cut(m.Test, " ")
		caughtBy, seeds := fmt.Sprintf("`%s` of `%s` | ", function, folder), ""
		t.Run(m.Name, func(t *testing.T) {
			if m.Apart {
				t.Skipf("only %s can catch it", m.Test)
			}
			mutants.Use(t, m.Name)
			failed, totals := firstFailure(sim.Campaign{Options: sim.Options{Service: simulated{}}, First: 1, Seeds: mutantSeeds})
			switch {
			case failed == nil && m.Test == "":
				t.Fatalf("no check catches it in %d clusters: %v", mutantSeeds, totals)
			case failed == nil:
				t.Logf("only %s catches it: %v", m.Test, totals)
			default:
				message, _, _ := strings.Cut(failed.Failure.Message, "\n")
				t.Logf("seed %d: %s: %s", failed.Plan.Seed, failed.Failure.Check, message)
				caughtBy, seeds = fmt.Sprintf("`%s` | ", failed.Failure.Check), fmt.Sprint(failed.Plan.Seed, " ")
			}
			if row := mutantRow(m) + caughtBy; !*update && !strings.Contains(readPage(t, bugsPage), row) {
				t.Errorf("docs/reference/catalogue.md lacks %q: run %s", row, writeBugs)
			}
		})
		table += mutantRow(m) + caughtBy + seeds + "|\n"
	}
	if *update && !t.Failed() {
		writePart(t, bugsPage, "bugs", writeBugs, table)
	}
}

// TestMutants_Page: docs/reference/catalogue.md has a row for each planted bug, and no others.
func TestMutants_Page(t *testing.T) {
	all, page := allMutants(t), readPage(t, bugsPage)
	for _, m := range all {
		if row := mutantRow(m); !strings.Contains(page, "\n"+row) {
			t.Errorf("docs/reference/catalogue.md lacks %q: run %s", row, writeBugs)
		}
	}
	if rows := strings.Count(page, "`](../../mutants/"); rows != len(all) {
		t.Errorf("docs/reference/catalogue.md has %d bugs, want %d: run %s", rows, len(all), writeBugs)
	}
}

func allMutants(t *testing.T) []mutants.Mutant {
	t.Helper()
	all, err := mutants.All()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// mutantRow returns the first columns of a row: name, description and origin.
func mutantRow(m mutants.Mutant) string {
	return fmt.Sprintf("| [`%s`](../../mutants/%s.txt) | %s | %s | ", m.Name, m.Name, m.What, m.Seen)
}

func readPage(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// writePart replaces the part of the page that is marked with name and with the command that writes it.
func writePart(t *testing.T, page, name, command, text string) {
	t.Helper()
	begins, ends := "<!-- "+name+": written by "+command+" -->\n", "<!-- end -->\n"
	before, rest, opened := strings.Cut(readPage(t, page), begins)
	_, after, closed := strings.Cut(rest, ends)
	if !opened || !closed {
		t.Fatalf("%s must have the lines %q and %q", page, begins, ends)
	}
	if err := os.WriteFile(page, []byte(before+begins+text+ends+after), 0o644); err != nil {
		t.Fatal(err)
	}
}
