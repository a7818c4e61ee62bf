package zoo

import (
	"os/exec"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

// The server charges an order again if its first request fails. That is a bug only with a new key, and only if the first has arrived.
func TestChecklist(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	z := newZoo(t)
	for reaction, want := range map[string]verdicts{
		"retries":       pass("the second charge has the key of the first").saying("✓ not done   ✓ reply lost"),
		"charges-again": fail("the second charge has another key").saying("✗ the reply to `PUT /charges/{}` from app to db was lost"),
	} {
		t.Run(reaction, func(t *testing.T) {
			t.Parallel()
			c := combination{
				kind: "server", style: "plain", start: "at-once", reaction: reaction, language: "go", restart: "no", load: "drivers", check: "instant",
				file: "system", recovery: "10s", longestTimeout: "none", fault: "request", target: "db",
			}
			dir := folder(t, c)
			cmd := exec.CommandContext(t.Context(), z.harness, "checklist", z.write(t, c, dir), "--faults", "lose,lose-reply", "--parallel", "2", "--for", "3m")
			cmd.Dir = dir
			said, err := cmd.CombinedOutput()
			verdict := verdictOf(cmd)
			if verdict == "unknown" && strings.Contains(string(said), "not yet tried") {
				cmdtest.SkipOnBusyHost(t, "the list did not end in time")
			}
			accused := strings.Count(string(said), "\n✗ ")
			if !want.allow(verdict) || !strings.Contains(string(said), want.says) || accused > 1 {
				t.Fatalf("%s (%v), want %s with %q: %s\n%s", verdict, err, want.right[0], want.says, want.why, said)
			}
			t.Logf("%s", said)
		})
	}
}
