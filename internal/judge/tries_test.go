package judge

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

type try = runfolder.Execution

// triedRun has the tries of one last check, a second apart. Time is skipped before each but the first, if "skips" is set.
func triedRun(t *testing.T, skips bool, tries ...try) *judgment {
	r := completed(t, &plan.Plan{})
	r.system = &system.System{Machines: true, Tests: system.Tests{Folder: "tests"}}
	command := runfolder.Command{Name: "eventually_done", Kind: runfolder.Eventually}
	r.commands.Chosen = []runfolder.Command{command}
	for i, x := range tries {
		x.Command = command
		x.Number = i
		x.From = int64(10+i) * 1e9
		x.To = x.From + 1e8
		r.commands.Executions = append(r.commands.Executions, x)
		if skips && i > 0 {
			r.course.Skips = append(r.course.Skips, record.Skip{From: x.From - 2, To: x.From - 1, For: record.SkipForTimeouts})
		}
	}
	return r
}

func TestTries(t *testing.T) {
	const again, failed, passed, hung = runfolder.Tolerated, runfolder.Failed, runfolder.Succeeded, runfolder.Hung
	writes := func(n int) runfolder.Answers { return runfolder.Answers{Writes: n} }
	for name, c := range map[string]struct {
		skips   bool
		tries   []try
		missing []string
		want    check.Verdict
		excuse  string
	}{
		"late":                   {false, []try{{Outcome: again}, {Outcome: passed, Idle: true}}, nil, check.Pass, "tried-again"},
		"never":                  {false, []try{{Outcome: again}, {Outcome: failed}}, nil, check.Fail, "tried-again"},
		"drained":                {false, []try{{Outcome: again, Removed: 9, Answers: writes(10)}, {Outcome: passed}}, nil, check.Unknown, "lost-evidence"},
		"cleans up its own data": {false, []try{{Outcome: again, Removed: 1, Answers: writes(2)}, {Outcome: passed, Removed: 1}}, nil, check.Pass, "tried-again"},
		"a job came back":        {true, []try{{Outcome: again}, {Outcome: again, Idle: true}, {Outcome: passed}}, nil, check.Pass, "tried-again"},
		"evidence expired":       {true, []try{{Outcome: again}, {Outcome: passed, Idle: true}}, nil, check.Unknown, "lost-evidence"},
		"results expired":        {true, []try{{Outcome: passed}, {Outcome: again, Idle: true}, {Outcome: failed}}, nil, check.Pass, "expired-in-skip"},
		"late work broke it":     {true, []try{{Outcome: passed}, {Outcome: failed}}, nil, check.Fail, ""},
		"expired beside work":    {true, []try{{Outcome: passed}, {Outcome: failed, Answers: runfolder.Answers{Missing: 1}}}, nil, check.Unknown, "lost-evidence"},
		"too early":              {false, []try{{Outcome: failed, Early: true}}, nil, check.Unknown, "lost-evidence"},
		"early, and again":       {false, []try{{Outcome: again, Early: true}, {Outcome: failed}}, nil, check.Fail, "tried-again"},
		"hangs":                  {false, []try{{Outcome: hung}}, nil, check.Unknown, "hung-command"},
		"waits for the dead":     {false, []try{{Outcome: hung}}, []string{"worker to poll db again"}, check.Fail, ""},
	} {
		r := triedRun(t, c.skips, c.tries...)
		r.steady.Missing = c.missing
		found := r.decide(r.tests.findings(nil))
		if check.Worst(found) != c.want || !slices.ContainsFunc(found, func(f check.Finding) bool { return f.Excuse == c.excuse }) {
			t.Errorf("%s: want %s with the excuse %q, got %+v", name, c.want, c.excuse, found)
		}
	}
}

func TestTries_ACallerThatStillWaitsOnADeadConnectionGivesAWarning(t *testing.T) {
	for unnoticed, want := range map[string]check.Verdict{"": check.Fail, "the connection of `SADD done` from worker to db went dead": check.Allowed} {
		r := triedRun(t, false, try{Outcome: runfolder.Failed})
		r.steady.Unnoticed = unnoticed
		found := r.decide(r.tests.findings(nil))
		if warnings := r.warnings(found); found[0].Verdict != want || (len(warnings) > 0) != (want == check.Allowed) {
			t.Errorf("%q: got %+v and %v", unnoticed, found, warnings)
		}
	}
}

func TestTries_AConnectionThatWasNoticedLateExcusesOnlyTheRecovery(t *testing.T) {
	r := triedRun(t, false, try{Outcome: runfolder.Failed})
	r.steady.NoticedLate = "the connection of `SADD done` from worker to db went dead"
	if found := r.decide(r.tests.findings(nil)); found[0].Verdict != check.Fail {
		t.Errorf("got %+v", found)
	}
}

func TestTries_ALateNoticeExcusesOnlyATryThatHadEnded(t *testing.T) {
	for after, want := range map[int64]check.Verdict{1: check.Allowed, -1: check.Fail} {
		r := triedRun(t, false, try{Outcome: runfolder.Failed})
		r.steady.GaveUp.Fault = "the connection of `SADD done` from worker to db went dead"
		r.steady.GaveUp.When = r.commands.Executions[0].To + after
		if found := r.decide(r.tests.findings(nil)); found[0].Verdict != want {
			t.Errorf("%d: got %+v", after, found)
		}
	}
}

func TestTries_AnEarlyCheckThatHangsFailsIfTheCallerNeverCatchesUp(t *testing.T) {
	for want, missing := range map[check.Verdict][]string{check.Fail: {"worker to poll db again"}, check.Unknown: nil} {
		r := triedRun(t, false, try{Outcome: runfolder.Hung, Early: true})
		r.steady.GaveUp.When = r.commands.Executions[0].To - 1
		r.steady.Missing = missing
		if found := r.decide(r.tests.findings(nil)); found[0].Verdict != want {
			t.Errorf("%v: got %+v", missing, found)
		}
	}
}

func TestTries_APassAfterALateNoticeIsInDoubtIfAnotherCheckHasRemovedData(t *testing.T) {
	for removed, want := range map[int]check.Verdict{0: check.Pass, 1: check.Unknown} {
		r := triedRun(t, false, try{Outcome: runfolder.Tolerated}, try{Outcome: runfolder.Succeeded, Removed: removed}, try{Outcome: runfolder.Succeeded})
		cleanup := &r.commands.Executions[1]
		cleanup.Command = runfolder.Command{Name: "finally_clean", Kind: runfolder.Finally}
		r.steady.GaveUp.When = cleanup.To
		if found := r.decide(r.tests.findings(nil)); check.Worst(found) != want {
			t.Errorf("%d: got %+v", removed, found)
		}
	}
}

// Whatever the tries are, each bad one is a failure until the rule sees it, and afterwards it still is one, or names a row of the table.
func TestTries_EachFailureMeetsTheRule(t *testing.T) {
	outcomes := []runfolder.Outcome{runfolder.Succeeded, runfolder.Tolerated, runfolder.Failed, runfolder.Hung}
	rapid.Check(t, func(draw *rapid.T) {
		tries := rapid.SliceOfN(rapid.Custom(func(draw *rapid.T) try {
			return try{
				Outcome: rapid.SampledFrom(outcomes).Draw(draw, "outcome"), Idle: rapid.Bool().Draw(draw, "idle"),
				Removed: rapid.IntRange(0, 3).Draw(draw, "removed"),
			}
		}), 1, 6).Draw(draw, "tries")
		r := triedRun(t, rapid.Bool().Draw(draw, "skips"), tries...)
		kind := rapid.SampledFrom([]runfolder.CommandKind{"", runfolder.First, runfolder.ParallelDriver, runfolder.Eventually}).Draw(draw, "suite")
		for i := range r.commands.Executions {
			if kind != "" {
				r.commands.Executions[i].Command = runfolder.SuiteCommand(kind)
			}
		}
		found := r.tests.findings(nil)
		for _, x := range r.commands.Executions {
			i := slices.IndexFunc(found, func(f check.Finding) bool { return f.When == x.To })
			if x.Outcome == runfolder.Succeeded {
				continue
			}
			if i < 0 || found[i].Verdict != check.Fail {
				draw.Fatalf("try %d is no failure: %+v", x.Number, found)
			}
			decided := r.decide([]check.Finding{found[i]})[0]
			isItsRow := func(row Excuse) bool { return row.Name == decided.Excuse && row.Result == decided.Verdict }
			if decided.Verdict != check.Fail && !slices.ContainsFunc(Excuses(), isItsRow) {
				draw.Fatalf("try %d is weakened without an excuse: %+v", x.Number, decided)
			}
		}
	})
}

// A function may set the verdict of a finding that it has made itself. Only these may set that of one which they are given.
func TestOnlyTheRuleChangesAVerdict(t *testing.T) {
	allowed := map[string]string{
		"decide": "the rule", "conclude": "the verdict of the run", "concludePlantedBug": "likewise", "concludeWitness": "likewise",
		"concludeOthers": "likewise", "doubtElections": "it weakens only a pass",
	}
	files, _ := filepath.Glob("*.go")
	for _, path := range slices.DeleteFunc(files, func(path string) bool { return strings.HasSuffix(path, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range file.Decls {
			function, is := declaration.(*ast.FuncDecl)
			if !is || allowed[function.Name.Name] != "" {
				continue
			}
			for _, variable := range foreignVerdictsSetBy(function) {
				t.Errorf("%s: %s sets the verdict of %s, which it has not made: add a row to Excuses instead", path, function.Name.Name, variable)
			}
		}
	}
}

// foreignVerdictsSetBy returns the variables whose field Verdict a function assigns, unless it has declared them with a literal.
func foreignVerdictsSetBy(function *ast.FuncDecl) (foreign []string) {
	made := map[string]bool{}
	for node := range ast.Preorder(function) {
		assignment, is := node.(*ast.AssignStmt)
		if !is {
			continue
		}
		for i, left := range assignment.Lhs {
			if name, is := left.(*ast.Ident); is && i < len(assignment.Rhs) {
				_, made[name.Name] = assignment.Rhs[i].(*ast.CompositeLit)
			}
			field, is := left.(*ast.SelectorExpr)
			if !is || field.Sel.Name != "Verdict" {
				continue
			}
			if owner, is := field.X.(*ast.Ident); !is {
				foreign = append(foreign, "an element")
			} else if !made[owner.Name] {
				foreign = append(foreign, owner.Name)
			}
		}
	}
	return foreign
}

func TestTries_ASuiteThatHangsInACallBreaksAPromise(t *testing.T) {
	const open = "`POST /feeds` to api got no reply"
	waiting := suite.Try{Errors: []string{open}, Stops: []suite.Stop{{Error: open, Refused: true, Ended: int64(time.Minute)}}}
	waiting.ErrorCounts = map[string]int{open: 1}
	for name, c := range map[string]struct {
		recovery      time.Duration
		calm, last    suite.Try
		fails, isOnce bool
	}{
		"a call without a reply": {recovery: time.Second, last: waiting, fails: true},
		"only once":              {recovery: time.Second, last: waiting, isOnce: true},
		"no promise":             {last: waiting},
		"within the promise":     {recovery: time.Hour, last: waiting},
		"the test itself hangs":  {recovery: time.Second},
		"a usual stream":         {recovery: time.Second, calm: waiting, last: waiting},
	} {
		u := &userSuite{system: &system.System{}, course: &runfolder.Course{}, commands: &commandLog{}, attempts: make([]attempt.Judged, 1)}
		u.system.Recovery = yamlfile.Duration(c.recovery)
		u.record = &suite.Record{Study: suite.Study{Calm: []suite.Try{c.calm}}}
		u.plan = &plan.Plan{}
		last := try{Number: 1, Command: runfolder.SuiteCommand(runfolder.Eventually), Seen: c.last, To: int64(time.Minute)}
		u.commands.Executions = []try{last, last}
		if c.isOnce {
			u.commands.Executions[0] = try{}
		}
		if got := u.hangingCall(last); (got == open) != c.fails {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
