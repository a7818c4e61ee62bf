package zoo

import (
	"flag"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image"
)

var checklistFlag = flag.Bool("zoo.checklist", false, "run the checklist on each kind of service that has load and a check")

// The server charges an order again if its first request fails. That is a bug only with a new key, and only if the first has arrived.
func TestChecklist(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	z := newZoo(t)
	if *checklistFlag {
		runEach(t, servicesOf(choose(t)), 2*runtime.GOMAXPROCS(0), z.compareChecklist)
		return
	}
	const chargeLost = "✗ the reply to `PUT /charges/{}` from app to db was lost"
	for name, want := range map[string]verdicts{
		"charges-again,pair":        fail("another test gets an error in the same pass").saying(chargeLost),
		"charges-again,checks-last": fail("only the third order of a pass is checked").saying(chargeLost),
		"charges-again,racy":        pass("a double charge that never shows again is not confirmed").saying("! reply lost"),
		"limits-rate,fresh":         {right: []string{noVerdict}, why: "the suite uses up the quota of a sound server", says: []string{"raise that rate limit"}},
		"retries":                   pass("the second charge has the key of the first").saying("✓ not done   ✓ reply lost"),
		"charges-again":             fail("the second charge has another key").saying(chargeLost),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reaction, suite, hasSuite := strings.Cut(name, ",")
			c := listedServer(reaction)
			if hasSuite {
				c.suite, c.load, c.check = suite, "suite", "none"
			}
			z.wantList(t, c, "lose,lose-reply", want)
		})
	}
	t.Run("fails-over", func(t *testing.T) {
		t.Parallel()
		want := pass("the failover ends a series of resets early, and a single reset causes none").
			saying("✓ not done").
			saying("app now sends that to standby").
			saying("times in a row")
		z.wantList(t, listedServer("fails-over"), "lose", want)
	})
}

func listedServer(reaction string) combination {
	return combination{
		kind: "server", style: "plain", start: "at-once", reaction: reaction, language: "go", restart: "no", load: "drivers", check: "instant",
		file: "system", recovery: "10s", longestTimeout: "none", fault: "request", target: "db",
	}
}

// wantList runs a checklist with some kinds of faults.
func (z zoo) wantList(t *testing.T, c combination, faults string, want verdicts) {
	dir := folder(t, c)
	cmd := exec.CommandContext(t.Context(), z.harness, "checklist", z.write(t, c, dir), "--faults", faults, "--parallel", "2", "--for", "4m")
	cmd.Dir = dir
	compareList(t, cmd, want)
}

// compareList runs the command of a checklist, and demands a verdict. It may accuse at most one fault.
func compareList(t *testing.T, cmd *exec.Cmd, want verdicts) {
	said, err := cmd.CombinedOutput()
	verdict := verdictOf(cmd)
	if verdict == "unknown" && strings.Contains(string(said), "not yet tried") {
		cmdtest.SkipOnBusyHost(t, "the list did not end in time")
	}
	accused := strings.Count(string(said), "\n✗ ")
	if !want.allow(verdict) || want.flawsIn(string(said)) != "" || accused > 1 {
		t.Fatalf("%s (%v), want %s with %q: %s\n%s", verdict, err, want.right[0], want.says, want.why, said)
	}
	t.Logf("%s", said)
}

// servicesOf returns one combination for each style and reaction. Each has a crash of the database as its fault. The checklist has that
// fault too, and no other brings out more in these services.
func servicesOf(all []combination) (chosen []combination) {
	seen := map[[2]string]bool{}
	for _, c := range all {
		c.fault = "kill"
		c.target = "db"
		service := [2]string{c.style, c.reaction}
		isChecked := c.hasLoad() && oneOf(c.check, "instant", "patient")
		if !seen[service] && isChecked && c.reacts() && !c.hasSuite() && !c.isPooled() && c.nonsense() == "" {
			seen[service] = true
			chosen = append(chosen, c)
		}
	}
	return chosen
}

func (z zoo) compareChecklist(t *testing.T, c combination) {
	dir := folder(t, c)
	args := []string{"checklist", z.write(t, c, dir), "--first", "--parallel", "2"}
	if c.file == "compose" {
		args = append(args, "--load", z.archive)
	}
	cmd := exec.CommandContext(t.Context(), z.harness, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), image.CacheVariable+"="+z.cache)
	said, err := cmd.CombinedOutput()
	if want := oracle(c); !want.allow(verdictOf(cmd)) {
		t.Errorf("%s (%v), want %s: %s\n%s", verdictOf(cmd), err, want.right[0], want.why, said)
	}
}
