package attempt

import (
	"testing"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

func ran(role Role, failures ...suite.Failure) Run {
	return Run{Role: role, Hit: true, AfterPass: true, Passed: len(failures) == 0, Try: suite.Try{Legible: true, Failures: failures}}
}

func (run Run) with(f Facts) Run {
	run.Facts = f
	for _, text := range f.Refusals {
		run.Try.Errors = append(run.Try.Errors, text)
		if f.Repeated != "" || f.IsOvercome {
			run.Try.Retried++
		} else {
			run.Try.Stops = append(run.Try.Stops, suite.Stop{Error: text, Refused: true})
		}
	}
	return run
}

func (run Run) but(change func(*Run)) Run {
	change(&run)
	return run
}

type decision struct {
	Record
	want  Outcome
	needs Role
}

func of(action request.Action, runs ...Run) Record { return Record{Action: action, Runs: runs} }

func wantDecisions(t *testing.T, all map[string]decision) {
	t.Helper()
	for name, c := range all {
		if got := c.Decide(suite.Study{}); got.Outcome != c.want || got.Needs != c.needs {
			t.Errorf("%s: it is %s and needs %q, want %s and %q", name, got.Outcome, got.Needs, c.want, c.needs)
		}
	}
}

func TestDecide_WithoutAnError(t *testing.T) {
	const lose = request.Lose
	twice := suite.Failure{Test: "total", Assertion: "assert 2 == 1"}
	pass, calm, wrong := ran(Faulty), ran(Calm), ran(Faulty, twice)
	heir, disturbed := wrong.but(func(r *Run) { r.AfterPass = false }), wrong.with(Facts{IsDisturbed: true})
	rejected, unhit := wrong.with(Facts{Rejection: "got 404"}), wrong.but(func(r *Run) { r.Hit = false })
	wantDecisions(t, map[string]decision{
		"no run":                  {of(lose), Undecided, Faulty},
		"a pass":                  {of(lose, pass), Unnoticed, ""},
		"no test has run":         {of(lose, pass.but(func(r *Run) { r.Try.IsEmpty = true })), Odd, ""},
		"no hit":                  {of(lose, unhit), Missed, ""},
		"encrypted calls":         {of(lose, wrong.but(func(r *Run) { r.Try.Legible = false })), Unreadable, ""},
		"others that are unread":  {of(lose, wrong.but(func(r *Run) { r.Try.Legible, r.IsUnreadApart = false, true }), wrong), Wrong, ""},
		"wrong once":              {of(lose, wrong), Undecided, Faulty},
		"wrong twice":             {of(lose, wrong, ran(Recovery), wrong), Wrong, ""},
		"again without a hit":     {of(lose, wrong, unhit), Odd, Calm},
		"then another test":       {of(lose, wrong, ran(Faulty, suite.Failure{Test: "mail"})), Odd, Calm},
		"never again":             {of(lose, wrong, pass, calm, calm, calm, calm, calm, pass, pass), Odd, ""},
		"only the next time":      {of(lose, wrong, pass, calm, calm, calm, calm, calm, wrong), Wrong, ""},
		"a flake":                 {of(lose, wrong, pass, ran(Calm, twice)), Unnoticed, ""},
		"a rejection":             {of(lose, rejected, rejected), Odd, ""},
		"leftovers":               {of(lose, heir, pass), Unnoticed, ""},
		"leftovers do not count":  {of(lose, heir, wrong), Undecided, Faulty},
		"an error before the hit": {of(lose, disturbed), Undecided, Faulty},
		"that twice":              {of(lose, disturbed, disturbed), Undecided, ""},
	})
}

func TestDecide_AfterAnError(t *testing.T) {
	const lose, loseReply = request.Lose, request.LoseReply
	twice, quotes := suite.Failure{Test: "total", Assertion: "assert 2 == 1"}, suite.Failure{Test: "order", Assertion: "assert 503 == 201"}
	refused := Facts{Refusals: []string{"`POST /orders` got 503"}}
	overcome := Facts{Refusals: refused.Refusals, Repeated: "POST /orders", MoreWork: []string{"the charge"}}
	wentOn, retried, both := ran(Faulty, twice).with(refused), ran(Faulty, twice).with(overcome), ran(Faulty, quotes, twice).with(refused)
	clean, quoting := ran(Clean).with(refused), ran(Faulty, quotes).with(refused)
	elsewhere := suite.Failure{Test: "order", Assertion: quotes.Assertion, Source: "assert status == 201"}
	atCall := both.but(func(r *Run) { r.Nth = 1 })
	wantDecisions(t, map[string]decision{
		"the test quotes it":        {of(loseReply, quoting), Odd, Clean},
		"so does the control":       {of(loseReply, quoting, ran(Clean, suite.Failure{Test: "order", Assertion: "503: gone"}).with(refused)), Reported, ""},
		"the control stops earlier": {of(loseReply, quoting, ran(Clean, suite.Failure{Test: "order", Assertion: "0 == 1"}).with(refused), quoting), Odd, ""},
		"or at another statement":   {of(loseReply, quoting, ran(Clean, elsewhere).with(refused), quoting), Odd, ""},
		"that was no status":        {of(loseReply, quoting, clean, quoting), Wrong, ""},
		"no work was done":          {of(lose, wentOn), Reported, ""},
		"the work was done":         {of(loseReply, wentOn), Odd, Clean},
		"the control fails too":     {of(loseReply, wentOn, ran(Clean, twice).with(refused)), Reported, ""},
		"the control passes":        {of(loseReply, wentOn, clean, wentOn), Wrong, ""},
		"it hits a parallel test":   {of(loseReply, wentOn, ran(Clean, suite.Failure{Test: "sum"}).with(refused), wentOn), Odd, ""},
		"which may not mind":        {of(loseReply, wentOn.but(func(r *Run) { r.IsTangled = true }), clean, wentOn), Odd, ""},
		"which says the same":       {of(loseReply, wentOn, ran(Clean, suite.Failure{Test: "sum", Assertion: twice.Assertion}).with(refused)), Reported, ""},
		"the control misses":        {of(loseReply, wentOn, clean.but(func(r *Run) { r.Hit = false }), wentOn), Odd, ""},
		"the control has no error":  {of(loseReply, wentOn, ran(Clean)), Reported, ""},
		"the data of another test":  {of(loseReply, both, ran(Clean, quotes).with(refused), both), Odd, ""},
		"a dependent test":          {of(lose, atCall, ran(Refused, quotes, twice)), Reported, ""},
		"damage to the next test":   {of(lose, atCall, ran(Refused, quotes), atCall), Odd, ""},
		"a crash":                   {of(request.KillCaller, wentOn), Reported, ""},
		"a retry after a crash":     {of(request.KillCaller, retried, ran(Clean), retried), Wrong, ""},
	})
}

func TestDecide_ATestThatGoesOnAfterItsError(t *testing.T) {
	missing, quotes := suite.Failure{Test: "save", Assertion: "0 == 1"}, suite.Failure{Test: "save", Assertion: "503 == 200"}
	facts := Facts{Refusals: []string{"`PUT /a` got 503"}, NextRead: "GET /a"}
	alone, named := ran(Faulty, missing).with(facts), ran(Faulty, quotes).with(facts)
	namesTheRead := ran(Faulty, suite.Failure{Test: "save", Assertion: "404 == 200"}).with(facts)
	namesTheRead.Try.Errors = append(namesTheRead.Try.Errors, "`GET /a` got 404")
	amongOthers := alone.but(func(r *Run) { r.Try.Tests = 3 })
	readsBack := amongOthers.but(func(r *Run) { r.IsReadBack = true })
	wantDecisions(t, map[string]decision{
		"the only test":           {of(request.Lose, alone, alone), Odd, ""},
		"it reads its write back": {of(request.Lose, readsBack, readsBack), Odd, ""},
		"after a crash":           {of(request.KillCaller, alone, alone), Odd, ""},
		"the control fails too":   {of(request.LoseReply, alone, ran(Clean, missing).with(facts), alone), Odd, ""},
		"it may be the next test": {of(request.Lose, amongOthers), Reported, ""},
		"it names a later status": {of(request.Lose, namesTheRead, namesTheRead), Odd, ""},
		"it names the error":      {of(request.Lose, named), Reported, ""},
	})
}

func TestDecide_AfterAnotherAnswer(t *testing.T) {
	const lose, loseReply = request.Lose, request.LoseReply
	twice, errs, charge := suite.Failure{Test: "total", Assertion: "2 == 1"}, []string{"`POST /a` got 503"}, []string{"the charge"}
	repeated := ran(Faulty, twice).with(Facts{Refusals: errs, Repeated: "POST /a"})
	doubled := repeated.but(func(r *Run) { r.MoreWork = charge })
	redirected := ran(Faulty, twice).with(Facts{Rejection: "a redirect", MoreWork: charge})
	rerun := doubled.but(func(r *Run) { r.Try.Failures = []suite.Failure{{Test: "total", Assertion: "503 == 201"}} })
	stored := ran(Faulty, twice).with(Facts{Refusals: errs, IsOvercome: true, RepeatsWrite: true, Doubled: charge})
	wantDecisions(t, map[string]decision{
		"the repeat is refused":   {of(loseReply, repeated, repeated), Odd, ""},
		"it does the work again":  {of(loseReply, doubled, ran(Clean), doubled), Wrong, ""},
		"without its control":     {of(loseReply, doubled), Odd, Clean},
		"which fails too":         {of(loseReply, doubled, ran(Clean, twice), doubled), Odd, ""},
		"an earlier step twice":   {of(lose, doubled, doubled), Wrong, ""},
		"a runner has repeated":   {of(lose, rerun), Reported, ""},
		"a redirect and a double": {of(loseReply, redirected, ran(Clean), redirected), Wrong, ""},
		"as release 0.8 has it":   {of(loseReply, stored, ran(Clean), stored), Wrong, ""},
		"there after no work":     {of(lose, stored, stored), Odd, ""},
	})
}

func TestDecide_InARandomOrder(t *testing.T) {
	in := func(role Role, test string) Run { return ran(role, suite.Failure{Test: test, Assertion: "2 == 1"}) }
	slowed := in(Faulty, "a").with(Facts{Slowed: Delay{Call: "POST /orders"}})
	wantDecisions(t, map[string]decision{
		"it recurs in another test": {of(request.Lose, in(Faulty, "a"), in(Faulty, "b")), Wrong, ""},
		"and without the fault":     {of(request.Lose, in(Faulty, "a"), in(Faulty, "b"), in(Calm, "c")), Unnoticed, ""},
		"and with a mere delay":     {of(request.LateReply, slowed, in(SlowCall, "c"), in(Faulty, "b")), Late, ""},
		"in a fixed order":          {of(request.Lose, in(Faulty, "a"), in(Faulty, "a"), in(Calm, "c")), Wrong, ""},
	})
}

func TestTeach_SavesTheControlOnlyForTheSameWords(t *testing.T) {
	saying := func(action request.Action, test, words string) Record {
		return of(action, ran(Faulty, suite.Failure{Test: test, Assertion: words}).with(Facts{Refusals: []string{"`POST /pay` got 500"}}))
	}
	known := saying(request.Lose, "order", "assert 500 == 201").Teach(suite.Study{})
	known = saying(request.LoseReply, "pay", "assert 500 == 250").Teach(known)
	for words, needs := range map[string]Role{"assert 500 == 201": "", "assert 500 == 250": Clean} {
		if got := saying(request.LoseReply, "pay", words).Decide(known); got.Needs != needs {
			t.Errorf("%q needs %q, want %q", words, got.Needs, needs)
		}
	}
}

func TestDecide_AfterADelay(t *testing.T) {
	const late = request.LateReply
	unsent, missing := suite.Failure{Test: "mail", Assertion: "none has come"}, Facts{Missing: []string{"the mail"}}
	waited, killed := ran(Faulty, unsent), ran(Faulty).but(func(r *Run) { r.Passed = false })
	slowed := waited.with(Facts{Slowed: Delay{Call: "POST /orders"}})
	inSeries := waited.with(Facts{Evidence: Evidence{IsSeries: true}}).but(func(r *Run) { r.Try.Waits = append(r.Try.Waits, 1) })
	withJobs := func(runs ...Run) Record { return Record{Action: request.Lose, HasJobs: true, Runs: runs} }
	wantDecisions(t, map[string]decision{
		"a slow call":         {of(late, slowed), Undecided, SlowCall},
		"an impatient test":   {of(late, slowed, ran(SlowCall, unsent)), Late, ""},
		"a patient test":      {of(late, slowed, ran(SlowCall), slowed), Wrong, ""},
		"the control misses":  {of(late, slowed, Run{Role: SlowCall, Passed: true}, slowed), Odd, ""},
		"a job":               {withJobs(waited), Undecided, Stalled},
		"a late job":          {withJobs(waited, ran(Stalled, unsent)), Late, ""},
		"a job done twice":    {withJobs(waited.with(Facts{WasDoneInTime: true}), ran(Stalled, unsent)), Odd, ""},
		"a job within a call": {of(late, waited.with(Facts{IsOfJob: true})), Undecided, Stalled},
		"a wait in a series":  {withJobs(inSeries, ran(Stalled), inSeries), Odd, ""},
		"a lost job":          {withJobs(waited.with(missing), ran(Stalled, unsent)), Lost, ""},
		"no wait for a job":   {withJobs(waited, ran(Stalled), waited), Wrong, ""},
		"no end":              {withJobs(killed), Late, ""},
		"no end, and no job":  {withJobs(killed.with(missing)), Lost, ""},
	})
}

func TestDecide_LetsNoDelayExplainAFailureWithoutACause(t *testing.T) {
	rerun := new(suite.Reader).ExitedWell(suite.Try{Legible: true}, "RERUN a.py::test_pay", nil)
	r := Record{HasJobs: true, Runs: []Run{{Role: Faulty, Hit: true, AfterPass: true, Try: rerun}, {Role: Stalled, Hit: true, Try: rerun}}}
	if got := r.Decide(suite.Study{}); got.Outcome != Odd {
		t.Errorf("%+v", got)
	}
}
