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

func TestRepeatedStarts(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	c := combination{
		kind: "server", style: "plain", start: "slow", reaction: "exits-1", language: "go", restart: "always",
		load: "drivers", check: "instant", file: "system", recovery: "10s", longestTimeout: "none", fault: "kill", target: "app",
	}
	z := newZoo(t)
	dir := folder(t, c)
	z.write(t, c, dir)
	must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(failedStarts), 0o644))
	compareFolder(t, z.harness, dir, pass("a request that only each start makes is not owed again"))
	printed := strings.Join(readAll(t, dir, "runs/*/plan*/app/stdout.log"), "")
	if strings.Count(printed, "lost the database") < 3 {
		t.Errorf("fewer than three starts have failed:\n%s", printed)
	}
}
