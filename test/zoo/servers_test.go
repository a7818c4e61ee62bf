package zoo

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// failedStarts ends the first three starts after their first request, which therefore recurs as a poll does.
const failedStarts = `name: plan
needs: tests
timeline:
  - requests:
      each:
        - {from: app, to: db, name: PUT /charges/*, during: first-start, then: lose-reply}
        - {from: app, to: db, name: PUT /charges/*, during: first-start, then: lose-reply}
        - {from: app, to: db, name: PUT /charges/*, during: first-start, then: lose-reply}
  - await: {ops: 2}
  - kill: app
  - restart: app
  - await: {ops: 2}
`

func TestZoo_RepeatedStarts(t *testing.T) {
	server := combination{start: "slow", reaction: "exits-1", restart: "always"}
	printed := compareServer(t, server, failedStarts, pass("a request that only each start makes is not owed again"))
	if strings.Count(printed, "lost the database") < 3 {
		t.Errorf("fewer than three starts have failed:\n%s", printed)
	}
}

func TestZoo_Reaper(t *testing.T) {
	printed := compareServer(t, combination{reaction: "reaps"}, closedCharge, pass("the check only reads the database"))
	if !strings.Contains(printed, "reaped") {
		t.Errorf("the check has not waited for the open order:\n%s", printed)
	}
}

// compareServer demands a verdict for one server under load, and returns what that has printed.
func compareServer(t *testing.T, c combination, plan string, want verdicts) string {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	c.fillFrom(combination{
		kind: "server", style: "plain", start: "at-once", language: "go", restart: "no", load: "drivers", check: "instant",
		file: "system", recovery: "20s", longestTimeout: "none", fault: "request", target: "db",
	})
	z := newZoo(t)
	dir := folder(t, c)
	z.write(t, c, dir)
	must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(plan), 0o644))
	compareFolder(t, z.harness, dir, want)
	return strings.Join(readAll(t, dir, "runs/*/plan*/app/stdout.log"), "")
}
