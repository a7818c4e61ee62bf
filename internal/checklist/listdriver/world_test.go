package listdriver

import (
	"cmp"
	"errors"
	"slices"
	"testing"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// trait is what a fault does to the simulated system.
type trait string

const (
	sound     trait = ""
	masked    trait = "masked"
	timedOut  trait = "timed out"
	missed    trait = "missed"
	undecided trait = "undecided"
	odd       trait = "odd"
	wrong     trait = "wrong"
	harms     trait = "harms"      // it is wrong, and damages
	damages   trait = "damages"    // each later checkpoint fails
	warns     trait = "warns"      // at the time of the fault
	warnsLate trait = "warns late" // without a time
)

// world drives a list as a hunt does, and demands what must hold of any list.
type world struct {
	*Driver
	t       interface{ Fatalf(string, ...any) }
	traitOf func(*try) trait
	pick    func(choices int) int // chooses what happens next
	terms   Terms

	runs, running []*run
	made          []*try
	journal       []listed.Decision
	dropped       int // faults that were made in vain
	tried         int
	findings      int // with a fault
	failedRounds  int // without one
}

// run is a copy of the system. It implements [Ended].
type run struct {
	*world
	copy     *Copy
	look     Look
	done     int // steps
	found    []check.Finding
	warnings []runfolder.Warning
	isClosed bool
}

func optionsOf(t testing.TB, faults ...string) Options {
	return Options{
		Repertoire: checklisttest.Repertoire(t, faults...), Copies: 2, BusyCopies: 2, HalveFor: time.Hour,
		Recall:  func(f listed.Fault) listed.Fault { return f },
		IsKnown: func(trial.Symptom) bool { return false }, Suspected: func(int, string) {}, Judged: func([]listed.Result) {},
		Decided: func(listed.Decision) {}, Dropped: func(int, string, string) {},
	}
}

func itemsOf(o Options, pass ...[]request.Record) []listed.Fault {
	records, runs := checklisttest.SuiteRuns(3, pass...)
	items, _ := survey.List(checklisttest.Source(o.Repertoire, records, runs))
	return items
}

func newWorld(t testing.TB, o Options, items []listed.Fault, traits map[string]trait) *world {
	w := &world{t: t, pick: func(int) int { return 0 }}
	o.Decided = func(d listed.Decision) { w.journal = append(w.journal, d) }
	o.Dropped = func(faults int, _, _ string) { w.dropped += faults }
	w.Driver = New(o, nil)
	w.traitOf = func(one *try) trait { return traits[one.Name()] }
	w.Add(items...)
	return w
}

func (w *world) must(err error) {
	if err != nil {
		w.t.Fatalf("%v", err)
	}
}

// step starts a copy or lets one go on. It reports whether there was anything to do.
func (w *world) step() bool {
	choices := len(w.running)
	if choices < w.o.Copies && w.HasWork(w.terms) {
		choices++
	}
	if choices == 0 {
		return false
	}
	if n := w.pick(choices); n < len(w.running) {
		w.running[n].goOn()
	} else {
		w.start()
	}
	before := w.tried
	w.tried = w.Progress().Tried
	if w.tried < before || len(w.made)+len(w.runs) > 100*len(w.entries) {
		w.t.Fatalf("the count goes from %d to %d, after %d faults on %d copies", before, w.tried, len(w.made), len(w.runs))
	}
	return true
}

func (w *world) start() {
	c, err := w.Begin(w.terms)
	w.must(err)
	r := &run{world: w, copy: c, look: Look{HasAllChecks: true, Source: checklisttest.Source(w.o.Repertoire, nil, nil)}}
	w.runs = append(w.runs, r)
	c.Number = len(w.runs)
	w.running = append(w.running, r)
}

// finish goes on until nothing is left to do.
func (w *world) finish() *world {
	for w.step() {
	}
	w.interrupt()
	return w
}

func (w *world) interrupt() {
	for _, r := range w.running {
		r.copy.Abandon()
		w.must(r.Discard())
	}
	w.must(w.Close())
	if at := slices.IndexFunc(w.runs, func(r *run) bool { return !r.isClosed }); at >= 0 {
		w.t.Fatalf("run %d was never closed", at)
	}
}

func (r *run) goOn() {
	timeline := r.copy.Plan().Timeline
	for _, st := range timeline[r.done:] {
		if at := slices.IndexFunc(r.copy.round, func(one *try) bool { return one.Step == st.Name }); at >= 0 {
			r.demandPlace(at)
			r.strike(st, r.copy.round[at])
		}
	}
	r.done = len(timeline)
	r.look.Result = trialtest.Finding(r.found...).Result
	r.look.Result.Warnings = r.warnings
	grown, err := r.copy.Continue(r.look, r.terms)
	r.must(err)
	if grown == nil {
		r.running = slices.DeleteFunc(r.running, func(other *run) bool { return other == r })
		r.must(r.copy.End(r, r.look, r.terms.Timing))
	}
}

// demandPlace checks that a try may stand where it does in its round.
func (r *run) demandPlace(at int) {
	one, p := r.copy.round[at], r.copy.Plan()
	if (one.NeedsNewSystem() && len(plan.Rounds(p)) > 1) || (one.NeedsOneClient && p.Load.Clients != 1) {
		r.t.Fatalf("%s lacks a system of its own", one.Name())
	}
	for _, earlier := range r.copy.round[:at] {
		if !r.order.MayFollow(earlier.Fault, one.Fault) {
			r.t.Fatalf("%s follows %s", one.Name(), earlier.Name())
		}
	}
}

func (r *run) strike(st plan.Step, one *try) {
	is := r.traitOf(one)
	r.made = append(r.made, one)
	if is == missed {
		r.look.Faults = append(r.look.Faults, check.Fault{Name: st.Name, Bypassed: true})
	} else {
		r.look.Faults = checklisttest.Strike(r.look.Faults, st, "nothing")
	}
	now := int64(len(r.look.Faults))
	switch is {
	case damages, harms:
		r.found = append(r.found, check.Finding{Check: "books", Verdict: check.Fail, Summary: "they differ"})
	case warns:
		r.found = append(r.found, check.Finding{Check: "exit", Verdict: check.Pass, When: now})
		r.warnings = append(r.warnings, runfolder.Warning{Check: "exit", Text: "api has ended", When: now})
	case warnsLate:
		r.warnings = append(r.warnings, runfolder.Warning{Check: "writes", Text: "one is gone", Until: now})
	}
	if st.Attempt {
		r.attempt(one, is, now)
	}
}

func (r *run) attempt(one *try, is trait, now int64) {
	outcomes := map[trait]attempt.Outcome{missed: attempt.Missed, undecided: attempt.Undecided, odd: attempt.Odd, wrong: attempt.Wrong, harms: attempt.Wrong}
	a := attempt.Judged{Record: attempt.Record{Step: one.Step, From: now, To: now}}
	a.Outcome = cmp.Or(outcomes[is], attempt.Unnoticed)
	a.Failures = []suite.Failure{{Test: "total", Assertion: "2 == 1"}}
	a.Run.TimedOut = is == timedOut
	a.Run.Evidence = attempt.Evidence{Call: one.Site.Call, IsWrite: true, IsMasked: is == masked}
	r.look.Attempts = append(r.look.Attempts, a)
	if a.Outcome == attempt.Wrong {
		f := judge.FindingOf(a)
		f.Verdict = check.Fail
		f.When = now
		r.found = append(r.found, f)
	}
}

func (r *run) Symptoms(result runfolder.Result) (all []trial.Symptom) {
	for _, s := range trial.Symptoms(result.Findings) {
		all = append(all, s.After(r.o.Repertoire.System, r.look.Faults))
	}
	return all
}

func (r *run) Named(string) []check.Fault { return nil }

func (r *run) BeginSearch(bool) time.Time { return time.Now() }

func (r *run) ResultOfKnown(trial.Symptom) listed.Result {
	return listed.Result{Standing: listed.Known}
}

func (r *run) KeepFor(i listed.Fault, _ *plan.Plan, o listed.Result) (listed.Result, error) {
	r.demandOpen()
	o.Folder = i.Name()
	return o, nil
}

func (r *run) Record(result runfolder.Result, _ []trial.Doubt) error {
	if result.Verdict == check.Fail && len(r.news(r.Symptoms(result))) > 0 {
		r.failedRounds++
	}
	return r.Discard()
}

func (r *run) KeepFinding(i listed.Fault, _ trial.Symptom) (string, error) {
	r.findings++
	return i.Name(), r.Discard()
}

func (r *run) Discard() error {
	r.demandOpen()
	r.isClosed = true
	return nil
}

func (r *run) demandOpen() {
	if r.isClosed {
		r.t.Fatalf("a run is used after it was closed")
	}
}

// wantJournal demands that the last decision about each task has its standing, and that each has a reason.
func (w *world) wantJournal() {
	for _, e := range w.entries {
		for _, t := range e.tasks {
			var last listed.Decision
			for _, d := range w.journal {
				if d.Fault == e.Name() && d.Site == t.Site && d.Nth == t.Nth {
					last = d
				}
			}
			isExplained := last.Outcome != "" && last.Reason != "" && (last.Run > 0) == (t.lastTry != nil)
			if last.Standing != t.Standing || (t.Standing != listed.Untried && !isExplained) {
				w.t.Fatalf("%s at %v is %q, but the journal ends with %+v", e.Name(), t.Site, t.Standing, last)
			}
		}
	}
}

// wantValidPlans demands that each plan is the same after it was written and read.
func (w *world) wantValidPlans() {
	for _, r := range w.runs {
		read, err := r.copy.Plan().Checked()
		w.must(err)
		before, beforeErr := r.copy.Plan().Marshal()
		after, afterErr := read.Marshal()
		w.must(errors.Join(beforeErr, afterErr))
		if !slices.Equal(before, after) {
			w.t.Fatalf("%s\nhas become\n%s", before, after)
		}
	}
}

func (w *world) timesMade(name string) int {
	return len(slices.DeleteFunc(slices.Clone(w.made), func(one *try) bool { return one.Name() != name }))
}

// want demands the standing of some items, and that all others have survived.
func (w *world) want(standing listed.Standing, names ...string) {
	for _, e := range w.Entries() {
		want := listed.Survived
		if slices.Contains(names, e.Name()) {
			want = standing
		}
		if e.Standing != want {
			w.t.Fatalf("%s has %+v, want %q", e.Name(), e, want)
		}
	}
}
