package listdriver

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

const (
	// afterLastHit lets a caller get over one fault. The next would otherwise hit its retry, and so mend the damage.
	afterLastHit = 100 * time.Millisecond
	// longestSeries ends a series of a request that is rare, or no longer comes.
	longestSeries = 8 * time.Second
	// leastOfSeries is how many hits make a series.
	leastOfSeries = 8
)

// Timing is what the runs so far have shown about the times of a system.
type Timing struct {
	Suite    time.Duration            // of one pass; 0: there is no suite
	OneTest  time.Duration            // of a test that runs alone
	Starts   map[string]time.Duration // by service
	Timeouts map[string]time.Duration // the longest time after which each service has given up a request
}

// isSlow reports whether a service starts so slowly that a further attempt at a fault costs more than a longer wait for its request.
func (t Timing) isSlow() bool { return t.SlowestStart() > 5*time.Second }

// SlowestStart returns that of the services.
func (t Timing) SlowestStart() (slowest time.Duration) {
	for _, start := range t.Starts {
		slowest = max(slowest, start)
	}
	return slowest
}

// NewSystem estimates what a copy costs beside its faults.
func (t Timing) NewSystem() time.Duration {
	const passes = 4 // before and after its faults
	return t.SlowestStart() + passes*t.Suite
}

// IsBehind reports whether the try has made a fault. That may be a series that was too short, or only the first of two faults.
func (t *try) IsBehind(f check.Fault) bool {
	return f.Name == t.Step && f.HadEffect() && (f.Request != nil) == (t.Aim.Then != "")
}

// IsMadeBy reports whether a fault is all that the try should make.
func (t *try) IsMadeBy(f check.Fault) bool {
	isWhole := t.Kind != listed.Series || f.Effect[stage.EffectHits] >= leastOfSeries
	isOnlyFirst := t.After != nil && f.Request != nil && f.Request.Rule >= t.Rules()
	return t.IsBehind(f) && isWhole && !isOnlyFirst
}

// Calm returns the steps that let the load run for some time before the first fault of a run.
func Calm(length time.Duration) []plan.Step {
	wait := &step.Await{Ops: 5, Steady: true}
	return []plan.Step{{Name: "calm", Action: wait, After: yamlfile.Duration(length), Within: yamlfile.Duration(5 * time.Second)}}
}

// Rest returns the step that waits until the suite has ended.
func Rest() plan.Step {
	const longestSuite = 10 * time.Minute
	return plan.Step{Name: "rest", Action: new(step.LoadDrain), Within: yamlfile.Duration(longestSuite)}
}

// EachTest returns the steps that run each test of the suite alone, under a name.
func EachTest(name string) []plan.Step {
	rest := Rest()
	rest.Name = "before-" + name
	return []plan.Step{rest, {Name: name, Action: new(step.LoadEachTest)}}
}

// writer writes the steps of a try.
type writer struct {
	*try
	sys    *system.System
	timing Timing
	steps  []plan.Step
}

// Steps returns those that make the try, and end its fault.
func (t *try) Steps(sys *system.System, timing Timing) []plan.Step {
	w := &writer{try: t, sys: sys, timing: timing}
	switch {
	case t.IsAttempt():
		st := w.begin(0)
		st.Attempt = true
		st.Test = t.Test
	case t.Kind == listed.Migration:
		w.begin(0)
	default:
		if system.HasSuite(sys) { // an attempt may have left it at rest
			w.add("resume", 0, new(step.LoadResume))
		}
		w.underLoad()
		w.add("load", 0, &step.Await{Ops: 3}).Within = yamlfile.Duration(2*time.Second + min(timing.Suite, 5*time.Second))
	}
	return w.steps
}

func (w *writer) add(word string, after time.Duration, action stage.Action) *plan.Step {
	w.steps = append(w.steps, plan.Step{Name: strings.TrimSuffix(w.Step+"-"+word, "-"), After: yamlfile.Duration(after), Action: action})
	return &w.steps[len(w.steps)-1]
}

func (w *writer) heal(after time.Duration) { w.add("heal", after, new(fault.Heal(w.Step))) }

// rest lets the load and the workers come to an end.
func (w *writer) rest() {
	w.add("rest", 0, new(step.LoadDrain)).Within = yamlfile.Duration(max(3*time.Second, 2*w.timing.Suite))
}

func (w *writer) node() string { return w.sys.Roles.Named(w.Service).NodeNames()[0] }

// begin adds the step of the fault.
func (w *writer) begin(after time.Duration) *plan.Step {
	switch w.Kind {
	case listed.Kill:
		return w.add("", after, &fault.Kill{Targeted: stage.On(w.node())})
	case listed.Power:
		return w.add("", after, &fault.Power{Targeted: stage.On(w.node())})
	case listed.Restart:
		return w.add("", after, &fault.Stop{Targeted: stage.On(w.node())})
	case listed.StartAlone:
		return w.add("", after, &fault.Partition{Groups: []selector.Selector{selector.Of(w.node()), selector.Of(w.Away)}, Mode: "refuse"})
	}
	st := w.add("", after, w.requests())
	st.Within = yamlfile.Duration(w.patience())
	return st
}

func (w *writer) underLoad() {
	switch start := w.timing.Starts[w.Service]; w.Kind {
	case listed.Kill, listed.Power:
		w.begin(0)
		w.heal(500 * time.Millisecond)
	case listed.Restart:
		w.rest()
		w.begin(500 * time.Millisecond)
		w.heal(200 * time.Millisecond)
		w.add("go-on", 200*time.Millisecond, new(step.LoadResume))
	case listed.StartAlone:
		w.begin(0)
		down := w.add("kill", 0, &fault.Kill{Targeted: stage.On(w.node())}).Name
		w.add("start", 0, new(fault.Heal(down))).Within = yamlfile.Duration(2*start + 2*time.Second)
		w.heal(500*time.Millisecond + start/4)
	case listed.Idle:
		w.rest()
		w.begin(request.LongIdle + 200*time.Millisecond)
		w.add("go-on", 200*time.Millisecond, new(step.LoadResume))
	case listed.LongPause:
		w.begin(0)
		w.add("skip", 200*time.Millisecond, step.SkipFor(w.sys.PastTimeouts()))
		w.heal(time.Second)
	default:
		w.begin(afterLastHit)
	}
}

// patience returns how long the step waits for its request. In an attempt, that begins when the suite and its jobs have ended.
func (w *writer) patience() time.Duration {
	switch {
	case w.Kind == listed.Migration:
		return 0
	case w.Kind == listed.Idle:
		return 500 * time.Millisecond
	case w.IsPatient && !w.IsOptional && !w.IsAttempt(): // other runs can slow the suite down
		return max(8*time.Second, 4*w.timing.Suite).Round(time.Second)
	case w.IsPatient, w.timing.isSlow() && !w.IsAttempt(): // a client may need seconds to connect again
		return 8 * time.Second
	}
	return 1500 * time.Millisecond
}

func (w *writer) requests() stage.Action {
	r := w.request(w.Aim)
	if nth := max(w.Nth, w.Fault.Nth); nth > 1 {
		r.Nth = nth
	}
	r.Writes = w.Writes.All()
	if w.Finds {
		r.Finds = trap.Something
	}
	if w.After != nil {
		first := w.request(*w.After)
		first.Call = w.Site.Call
		return &fault.Requests{Each: []fault.Request{r, first}}
	}
	r.Call = w.Site.Call
	if w.Rules() > 1 {
		return &fault.Requests{Each: slices.Repeat([]fault.Request{r}, w.Rules())}
	}
	return &r
}

func (w *writer) request(a request.Aim) fault.Request {
	r := fault.RequestAt(a)
	r.Narrow = strings.Contains(r.Name, request.Value) // a name with a fixed word there has its own faults
	if !a.FirstStart && w.Kind != listed.LongPause {
		r.For = yamlfile.Duration(w.lengthOf(a).Round(time.Millisecond))
	}
	return r
}

// lengthOf returns how long an action lasts.
func (w *writer) lengthOf(a request.Aim) time.Duration {
	usual := repertoire.UsualLength(a.Then, cmp.Or(w.timing.Timeouts[a.From], repertoire.UsualTimeout))
	switch {
	case a.Times > 0:
		return longestSeries
	case a.Then.Is(request.Late, request.LateReply):
		return max(6*time.Second, usual)
	}
	return usual
}

// Cost estimates how long one try of a fault takes.
func (t Timing) Cost(i listed.Fault) time.Duration {
	cost := suite.BesideTests + t.Suite
	switch {
	case i.Kind.Restarts():
		cost += t.Starts[i.Service] + t.Suite + time.Second
	case i.Kind.Is(listed.Series, listed.Late, listed.Dead, listed.Forgotten, listed.LateLogin, listed.LongPause):
		cost += 5 * time.Second
	case i.Kind.Is(listed.Paused, listed.Held, listed.FollowUp, listed.Idle):
		cost += 2 * time.Second
	}
	return cost
}
