package checklist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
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
	// usualTimeout is taken for a caller that no run has seen to give up.
	usualTimeout = time.Second
	// retries is how long a loss lasts, so that it outlasts quick retries.
	retries = 300 * time.Millisecond
	// longestSeries ends a series of a request that is rare, or no longer comes.
	longestSeries = 8 * time.Second
	// leastOfSeries is how many hits make a series.
	leastOfSeries = 8
	// mostHits is how many requests of one pass a fault is spread over.
	mostHits = 8
	// longSuite is the length of a pass from which on more faults share one.
	longSuite = 5 * time.Second
)

// Timing is what the runs so far have shown about the times of a system.
type Timing struct {
	Suite    time.Duration            // of one pass; 0: there is no suite
	Starts   map[string]time.Duration // by service
	Timeouts map[string]time.Duration // the longest time after which each service has given up a request
	// NewSystem is the time for a start, if each round needs a run of its own.
	NewSystem time.Duration
}

// isSlow reports whether a service starts so slowly that a further attempt at a fault costs more than a longer wait for its request.
func (t Timing) isSlow() bool { return t.slowestStart() > 5*time.Second }

func (t Timing) slowestStart() (slowest time.Duration) {
	for _, start := range t.Starts {
		slowest = max(slowest, start)
	}
	return slowest
}

// Round is some items, and the steps that try them.
type Round struct {
	Items []Item
	Steps []plan.Step
	// IsSuspect means that its items have been in a round that went wrong. IsAlone means that it is one item, in a run that has no other round.
	IsSuspect, IsAlone bool

	rules    map[rule]Item
	preludes map[rule]bool // see [Item.After]
}

// rule is an entry in the list of a step. Other steps have only the first.
type rule struct {
	step  string
	index int
}

// ItemOf returns the item that a fault of a run has made.
func (r *Round) ItemOf(f check.Fault) (Item, bool) {
	i, found := r.Behind(f)
	isWhole := i.Kind != Series || f.Effect[stage.EffectHits] >= leastOfSeries
	isPrelude := f.Request != nil && r.preludes[rule{f.Name, f.Request.Rule}]
	return i, found && isWhole && !isPrelude
}

// Behind is like ItemOf, but also takes a series that was too short, and the first of two faults. That proves nothing, but can do harm.
func (r *Round) Behind(f check.Fault) (Item, bool) {
	at := rule{step: f.Name}
	if f.Request != nil {
		at.index = f.Request.Rule
	}
	i, found := r.rules[at]
	return i, found && f.HadEffect() && (f.Request != nil) == (i.Aim.Then != "")
}

// IsOnly reports whether no other item of the round is behind any of some faults. A fault that was made only in part can do harm, too.
func (r *Round) IsOnly(one Item, faults []check.Fault) bool {
	return !slices.ContainsFunc(faults, func(f check.Fault) bool {
		i, found := r.Behind(f)
		return found && i.Name() != one.Name()
	})
}

// Calm returns the steps that let the load run for some time before the first fault of a run.
func Calm(length time.Duration) []plan.Step {
	wait := &step.Await{Ops: 5, Steady: true}
	return []plan.Step{{Name: "calm", Action: wait, After: yamlfile.Duration(length), Within: yamlfile.Duration(5 * time.Second)}}
}

// writer writes the steps of a round.
type writer struct {
	*Round
	sys       *system.System
	timing    Timing
	depth     func(service string) int
	number    int  // of the round
	needsCalm bool // the load has not yet run
	patient   bool
}

// write fills in the steps. Its items must be in the order of their steps.
func (w *writer) write() {
	w.rules = map[rule]Item{}
	w.preludes = map[rule]bool{}
	for rest := w.Items; len(rest) > 0; {
		n := 1
		for n < len(rest) && w.shareStep(rest[0], rest[n]) {
			n++
		}
		if rest[0].Kind != Migration {
			w.beginLoad()
		}
		w.writeStep(rest[:n])
		rest = rest[n:]
	}
	w.beginLoad()
}

func (w *writer) beginLoad() {
	if w.needsCalm {
		w.Steps = append(w.Steps, Calm(1500*time.Millisecond)...)
	}
	w.needsCalm = false
}

// shareStep reports whether two items can wait for their requests in one list. With a long suite, each list takes a pass.
func (w *writer) shareStep(a, b Item) bool {
	switch {
	case a.Aim.Then == "" || b.Aim.Then == "" || a.After != nil || a.Kind == LongPause:
		return false
	case !a.Kind.is(Migration, Crash, Idle) && w.depth(a.Aim.From) != w.depth(b.Aim.From): // one would hide the other's outcome from its caller
		return false
	case w.timing.sharePass(a, b):
		return true
	case a.Kind.is(NotDone, Idle): // the second would only hit the retry after the first
		return a.Kind == b.Kind && a.Aim.Then == b.Aim.Then
	}
	return a.Kind == b.Kind && (a.Kind != Crash || a.Service == b.Service)
}

func (w *writer) name(word string) string {
	return fmt.Sprintf("%s-%d", word, 1000*w.number+len(w.Steps)+1)
}

func (w *writer) add(word string, after time.Duration, action stage.Action) *plan.Step {
	w.Steps = append(w.Steps, plan.Step{Name: w.name(word), After: yamlfile.Duration(after), Action: action})
	return &w.Steps[len(w.Steps)-1]
}

// begin adds the step of an item that is at no request, and returns its name.
func (w *writer) begin(i Item, after time.Duration, f stage.Fault) string {
	name := w.add(string(i.Kind), after, f).Name
	w.rules[rule{step: name}] = i
	return name
}

func (w *writer) heal(name string, after time.Duration) { w.add("heal", after, new(fault.Heal(name))) }

// rest lets the load and the workers come to an end.
func (w *writer) rest() {
	w.add("rest", 0, new(step.LoadDrain)).Within = yamlfile.Duration(max(3*time.Second, 2*w.timing.Suite))
}

func (w *writer) writeStep(items []Item) {
	i := items[0]
	var node string
	if i.Service != "" {
		node = w.sys.Roles.Named(i.Service).NodeNames()[0]
	}
	switch i.Kind {
	case Kill:
		w.heal(w.begin(i, 0, &fault.Kill{Targeted: stage.On(node)}), 500*time.Millisecond)
	case Power:
		w.heal(w.begin(i, 0, &fault.Power{Targeted: stage.On(node)}), 500*time.Millisecond)
	case Restart:
		w.rest()
		w.heal(w.begin(i, 500*time.Millisecond, &fault.Stop{Targeted: stage.On(node)}), 200*time.Millisecond)
		w.add("go-on", 200*time.Millisecond, new(step.LoadResume))
	case StartAlone:
		cut := w.begin(i, 0, &fault.Partition{Groups: []selector.Selector{selector.Of(node), selector.Of(i.Away)}, Mode: "refuse"})
		down := w.add("kill", 0, &fault.Kill{Targeted: stage.On(node)}).Name
		w.heal(down, 0)
		w.Steps[len(w.Steps)-1].Within = yamlfile.Duration(2*w.timing.Starts[i.Service] + 2*time.Second)
		w.heal(cut, 500*time.Millisecond+w.timing.Starts[i.Service]/4)
	case Idle:
		w.rest()
		w.writeRequests(items).After = yamlfile.Duration(request.LongIdle + 200*time.Millisecond)
		w.add("go-on", 200*time.Millisecond, new(step.LoadResume))
	case LongPause:
		pause := w.writeRequests(items).Name
		w.add("skip", 200*time.Millisecond, step.SkipFor(w.sys.PastTimeouts()))
		w.heal(pause, time.Second)
	default:
		w.writeRequests(items)
		for n := range w.timing.spreadPasses() {
			w.writeSpread(items, n+1)
		}
	}
	if i.Kind != Migration {
		w.add("load", 0, &step.Await{Ops: 3}).Within = yamlfile.Duration(2*time.Second + min(w.timing.Suite, longSuite))
	}
}

func (w *writer) writeRequests(items []Item) *plan.Step {
	name := w.name(string(items[0].Kind))
	var each []fault.Request
	for _, i := range items {
		for range i.rules() {
			w.rules[rule{name, len(each)}] = i
			each = append(each, w.request(i))
		}
		if i.After != nil {
			w.rules[rule{name, len(each)}] = i
			w.preludes[rule{name, len(each)}] = true
			each = append(each, w.request(Item{Aim: *i.After}))
		}
	}
	var action stage.Action = &fault.Requests{Each: each}
	if len(each) == 1 {
		action = &each[0]
	}
	st := w.add(string(items[0].Kind), 0, action)
	switch kind := items[0].Kind; {
	case kind == Migration:
	case kind == Idle:
		st.Within = yamlfile.Duration(500 * time.Millisecond)
	case w.patient && slices.ContainsFunc(items, func(i Item) bool { return !i.IsOptional }): // other runs can slow a pass down
		st.Within = yamlfile.Duration(max(8*time.Second, 4*w.timing.Suite).Round(time.Second))
	case w.patient, w.timing.isSlow(): // a client may need seconds to connect again
		st.Within = yamlfile.Duration(8 * time.Second)
	default:
		st.Within = yamlfile.Duration(1500 * time.Millisecond)
	}
	return st
}

// writeSpread makes faults again, in a new pass. They hit every second request from "first" on, so that a retry gets through.
func (w *writer) writeSpread(items []Item, first int) {
	items = slices.DeleteFunc(slices.Clone(items), func(i Item) bool { return !i.IsSpread || i.PerPass < max(2, first) || !i.Kind.IsInstant() })
	if len(items) == 0 {
		return
	}
	w.rest()
	w.add("go-on", 0, new(step.LoadResume))
	all := &fault.Requests{}
	st := w.add("spread", 0, all)
	st.Within = yamlfile.Duration(1500 * time.Millisecond)
	for _, i := range items {
		for n := range min(min(i.PerPass, mostHits)/first, fault.MaxRequests/len(items)) {
			w.rules[rule{st.Name, len(all.Each)}] = i
			r := w.request(i)
			r.Nth = first + n // a rule counts only the requests that no earlier one has hit
			all.Each = append(all.Each, r)
		}
	}
}

func (w *writer) request(i Item) fault.Request {
	r := fault.RequestAt(i.Aim)
	r.Narrow = strings.Contains(r.Name, request.Value) // a name with a fixed word there has its own items
	if i.Nth > 1 {
		r.Nth = i.Nth
	}
	if i.Finds {
		r.Finds = trap.Something
	}
	if !i.Aim.FirstStart && i.Kind != LongPause {
		r.For = yamlfile.Duration(w.lengthOf(i.Aim).Round(time.Millisecond))
	}
	return r
}

// lengthOf returns how long an action lasts. Leases are seldom known, but they are mostly a few times as long as the timeouts of requests.
func (w *writer) lengthOf(a request.Aim) time.Duration {
	timeout := cmp.Or(w.timing.Timeouts[a.From], usualTimeout)
	switch {
	case a.Times > 0:
		return longestSeries
	case a.Then.Is(request.CloseIdle, request.ResetIdle): // all connections that are idle now
		return 20 * time.Millisecond
	case a.Then.Is(request.Lose, request.Refuse, request.Throttle):
		return retries
	case a.Then == request.HoldReply: // others can overtake it, and the caller still waits
		return min(timeout, usualTimeout) * 6 / 10
	case a.Then.Is(request.Late, request.LateReply):
		return max(6*time.Second, 2*timeout+time.Second)
	case a.Then.Kills():
		return 10 * time.Millisecond
	case a.Then == request.PauseCaller:
		return min(3*max(timeout, usualTimeout), 35*time.Second)
	}
	return 0
}

// cost estimates how much longer an item makes a round that has some others.
func (t Timing) cost(i Item, others []Item) time.Duration {
	cost := 150 * time.Millisecond
	switch {
	case i.Kind == Restart:
		cost = t.Starts[i.Service] + time.Second + t.Suite/2
	case i.Kind.restarts():
		cost = t.Starts[i.Service] + 300*time.Millisecond
	case i.Kind.is(Paused, LongPause, FollowUp, LateLogin):
		cost = 3 * time.Second
	case i.Kind.is(Series, Late):
		cost = 500 * time.Millisecond
	}
	cost *= time.Duration(i.rules())
	sharesStep := func(other Item) bool { return other.Kind == i.Kind || t.sharePass(i, other) }
	if i.Aim.Then == "" || slices.ContainsFunc(others, sharesStep) {
		return cost
	}
	return cost + 500*time.Millisecond + t.Suite
}

// sharePass reports whether two items wait for their requests together, whatever their kinds, because each wait takes a long pass.
func (t Timing) sharePass(a, b Item) bool {
	return t.Suite >= longSuite && a.Kind.isQuick() && b.Kind.isQuick()
}

// spreadPasses returns in how many passes a fault is made again. A quick suite needs more, because a caller is left alone after each hit.
func (t Timing) spreadPasses() int {
	return min(max(3, int(longSuite/max(1, t.Suite))), mostHits)
}

// mostItems returns how many can share a round.
func (t Timing) mostItems() int {
	if t.Suite >= longSuite {
		return mostWithLongSuite
	}
	return mostInRound
}

// budget returns how long the faults of a round may take, up to an item. The more a checkpoint costs, the more faults share one.
func (t Timing) budget(last Item) time.Duration {
	const crashes = 4 // of a slow service, which would otherwise have a round for each
	budget := 10*time.Second + 6*t.Suite + 2*t.NewSystem
	if t.isSlow() && last.Kind == Crash {
		budget += crashes * t.slowestStart()
	}
	return budget
}
