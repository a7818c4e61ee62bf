package fault_test

import (
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/report/page"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// suffer gives the store a flaw, before it serves.
func (s *store) suffer(flaw string) {
	restarted := len(must(filepath.Glob(s.own+"/*"))) > 0
	switch {
	case flaw == "panic":
		fmt.Fprintln(os.Stderr, "panic: runtime error: index out of range [3] with length 3\n\ngoroutine 7 [running]:")
	case flaw == "talk":
		fmt.Fprintln(os.Stderr, "no reason to panic")
	case flaw == "exit" && restarted:
		log.Fatal("cannot read my files")
	case flaw == "hang" && restarted:
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, syscall.SIGTERM)
		<-signals
		os.Exit(0)
	case flaw == "stuck":
		s.stale = func(string) bool { return true }
	case flaw == "late": // a write shows only at the second read, so the lag does not depend on the machine's speed
		var seen sync.Map
		s.stale = func(key string) bool {
			_, again := seen.LoadOrStore(key+string(must(os.ReadFile(filepath.Join(s.own, key)))), true)
			return !again
		}
	}
}

// runFlawed runs the store with a flaw in n2. "keys" are added to the system file, and "more" to the scenario.
func runFlawed(t *testing.T, flaw, keys, steps, more string) runfolder.Result {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	self, ready := must(os.Executable()), `"^ready", within: 1m`
	if flaw == "hang" {
		ready = `"^ready", within: 2s`
	}
	recovery := "1m"
	if flaw == "stuck" {
		recovery = "1s"
	}
	text := strings.NewReplacer("SELF, -store,", fmt.Sprintf("%q, -store, -flaw=%s,", self, flaw), `"^ready"`, ready).Replace(storeFile) + "recovery: 30s\n" + keys
	sys := must(system.Parse("store.yaml", []byte(text)))
	s := must(plan.Parse("trial.yaml", []byte("name: trial\ndescription: x\nload: {clients: 3, keys: 2, rate: 300}\nexpect: {ok: {put: 1}, recovery: "+recovery+"}\n"+
		"timeline: [{await: {ops: 30}, within: 30s}, "+steps+"]\n"+more)))
	result, err := trial.Execute(t.Context(), s, runner.Options{System: sys, Dir: t.TempDir(), Seed: 1, Tools: runner.Tools{ProxyCommand: []string{self, "-harnesstest.proxy"}}})
	if err != nil {
		t.Fatal(err)
	}
	if flaw == "hang" && strings.HasPrefix(result.Summary, "start: ") {
		cmdtest.SkipOnBusyHost(t, result.Summary)
	}
	return result
}

// wantFinding checks the first finding of this name. A busy machine may excuse a failure.
func wantFinding(t *testing.T, r runfolder.Result, name string, want check.Verdict, says string) {
	t.Helper()
	found := slices.DeleteFunc(slices.Clone(r.Findings), func(f check.Finding) bool { return f.Check != name })
	if len(found) == 0 || !strings.Contains(found[0].Summary, says) {
		t.Fatalf("seed 1: %s: %s; want %s: …%s…, got %+v", r.Verdict, r.Summary, name, says, found)
	}
	switch got := found[0].Verdict; {
	case got == want:
	case r.Starved && want == check.Fail && got == check.Unknown:
		cmdtest.ExcuseOnBusyHost(t, found[0].Summary)
	default:
		t.Errorf("seed 1: %s is %s: %s; want %s", name, found[0].Verdict, found[0].Summary, want)
	}
}

func wantVerdict(t *testing.T, r runfolder.Result, want check.Verdict) {
	t.Helper()
	if r.Verdict != want {
		t.Errorf("seed 1: %s: %s; want %s", r.Verdict, r.Summary, want)
	}
}

func TestFlaws_Output(t *testing.T) {
	t.Parallel()
	t.Run("a node panics and lives on", func(t *testing.T) {
		r := runFlawed(t, "panic", "", "", "")
		wantFinding(t, r, "node-output", check.Fail, "n2/stderr.log:1: panic: runtime error")
		wantVerdict(t, r, check.Fail)
	})
	t.Run("a node only says the word", func(t *testing.T) { wantVerdict(t, runFlawed(t, "talk", "", "", ""), check.Pass) })
}

func TestFlaws_Restart(t *testing.T) {
	t.Parallel()
	const kill, restart = "{load: drain}, {kill: n2}", ", {restart: n2}"
	for name, c := range map[string]struct {
		flaw, steps string
		expectFail  string
		want        check.Verdict
		says        string
	}{
		"exit at the end":       {"exit", kill, "node-restart", check.Fail, "did not start again: n2 ended"},
		"exit in a step":        {"exit", kill + restart, "timeline", check.Fail, "(restart-4): a node did not start again: n2 ended"},
		"hang in a step":        {"hang", kill + restart, "", check.Fail, "no ready line in time"},
		"while another is down": {"exit", kill + ", {kill: n3}" + restart, "", check.Unknown, "n3 was not running"},
	} {
		t.Run(name, func(t *testing.T) {
			more := ""
			if c.expectFail != "" {
				more = "expect_fail: {checks: [" + c.expectFail + "]}\n"
			}
			r := runFlawed(t, c.flaw, "", c.steps, more)
			wantFinding(t, r, "node-restart", c.want, c.says)
			if c.expectFail != "" {
				wantVerdict(t, r, check.Pass)
			}
		})
	}
}

func TestFlaws_Replicas(t *testing.T) {
	t.Parallel()
	t.Run("one never catches up", func(t *testing.T) {
		wantFinding(t, runFlawed(t, "stuck", "promises: eventual\n", "", ""), "convergence", check.Fail, "the replicas still differ")
	})
	t.Run("one is late", func(t *testing.T) {
		r := runFlawed(t, "late", "promises: eventual\n", "", "")
		wantVerdict(t, r, check.Pass)
		wantFinding(t, r, "convergence", check.Pass, "all replicas agree")
		wantJudgedBy(t, r, "eventual")
		r = must(judge.RewriteWithin(t.Context(), r.Folder, []string{"linearizable"}, check.Limits{}))
		wantVerdict(t, r, check.Fail)
		wantFinding(t, r, "linearizability", check.Fail, "")
		wantJudgedBy(t, r, "linearizable")
	})
}

func wantJudgedBy(t *testing.T, r runfolder.Result, promise string) {
	t.Helper()
	var html strings.Builder
	if err := page.Write(&html, must(view.Read(r.Folder))); err != nil || !strings.Contains(html.String(), "judged by the promise <code>"+promise+"</code>.") {
		t.Errorf("the report does not name the promise %s (%v)", promise, err)
	}
}
