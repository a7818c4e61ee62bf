package checklist

import (
	"cmp"
	"math"
	"slices"
	"time"

	"whitewater/internal/plan/fault"
	"whitewater/internal/system"
)

const (
	// mostInRound keeps the search for the fault that is to blame short.
	mostInRound = 60
	// mostWithLongSuite is higher, because each list of requests waits some passes for its rarest.
	mostWithLongSuite = 120
	// mostAttempts is how often an item is tried in vain until it is given up.
	mostAttempts = 3
)

// entry is an item on the board.
type entry struct {
	Entry
	isBusy   bool
	isMade   bool // it is busy, and has had its effect
	attempts int  // that have not made or not judged it
	group    int  // of the suspects that are tried together, later ones first; 0: it is no suspect
	isNamed  bool // a failure points at it, so it gets a new system at once
	isWary   bool // its link or service has had a finding, so it is kept from the others
}

// Board has the items of a list, and what has become of them. It is not safe for concurrent use.
type Board struct {
	sys     *system.System
	entries []*entry
	byName  map[string]*entry
	callers map[string][]string // of each service
	groups  int
}

// NewBoard returns a board with the entries of an earlier call, if there was one. Those without a verdict get another chance.
func NewBoard(sys *system.System, earlier []Entry) *Board {
	b := &Board{sys: sys, byName: map[string]*entry{}, callers: map[string][]string{}}
	for _, e := range earlier {
		b.Add(e.Item)
		if e.Standing != Unjudged || e.InDoubt {
			b.byName[e.Name()].Outcome = e.Outcome
		}
	}
	b.LeaveOutSequels()
	return b
}

// Add adds the items that are new.
func (b *Board) Add(items ...Item) {
	for _, i := range items {
		if b.byName[i.Name()] != nil {
			continue
		}
		b.byName[i.Name()] = &entry{Entry: Entry{Item: i}}
		b.entries = append(b.entries, b.byName[i.Name()])
		if from, to := i.Aim.From, i.Aim.To; from != to && !slices.Contains(b.callers[to], from) {
			b.callers[to] = append(b.callers[to], from)
		}
	}
}

// Entries returns all, in the order in which they were added.
func (b *Board) Entries() (all []Entry) {
	for _, e := range b.entries {
		all = append(all, e.Entry)
	}
	return all
}

// Outcome returns that of an item.
func (b *Board) Outcome(i Item) Outcome { return b.byName[i.Name()].Outcome }

// NoteMade says that some items have had their effect. They get their outcomes at the end of its run.
func (b *Board) NoteMade(items ...Item) {
	for _, i := range items {
		b.byName[i.Name()].isMade = true
	}
}

func (e *entry) isLeft() bool { return e.Standing == Untried && !(e.isBusy && e.isMade) }

// Count returns how many items are applicable, and how many of these are still to be made.
func (b *Board) Count() (all, left int) {
	for _, e := range b.entries {
		if e.Standing != NotApplicable {
			all++
		}
		if e.isLeft() {
			left++
		}
	}
	return all, left
}

// Estimate returns about how long the items take that are still to be made, with so many runs at a time.
func (b *Board) Estimate(t Timing, parallel int) time.Duration {
	var counted []Item // one of each kind
	var faults time.Duration
	for _, e := range b.entries {
		if !e.isLeft() {
			continue
		}
		faults += t.cost(e.Item, counted)
		if !slices.ContainsFunc(counted, func(i Item) bool { return i.Kind == e.Kind }) {
			counted = append(counted, e.Item)
		}
	}
	const withCheckpoints = 3 // times as long as the faults alone
	return withCheckpoints * faults / time.Duration(max(1, parallel/2))
}

// Demand says which round a run can take.
type Demand struct {
	Number       int  // of the round in its run, from 0
	HasStarted   bool // the system runs already, although it has had no round
	OnlySuspects bool
	SavesStarts  bool            // a new system takes the items first that only a new one can have, so that none is started for them in the end
	HasTime      func(Item) bool // for a suspect; nil: for all
	Timing       Timing
}

func (d Demand) isNewSystem() bool { return d.Number == 0 && !d.HasStarted }

func (d Demand) takes(e *entry) bool {
	isLastAttempt := e.attempts == mostAttempts-1 // a request may come only until a stock is used up, or a cache is warm
	needsNewSystem := e.needsNewSystem() || e.isNamed || isLastAttempt
	isWanted := !d.OnlySuspects
	if e.group > 0 {
		isWanted = d.HasTime == nil || d.HasTime(e.Item)
	}
	return e.Standing == Untried && !e.isBusy && (d.isNewSystem() || !needsNewSystem) && isWanted
}

// rank comes before the priority. A forgotten connection takes longest, but needs hardly any processor, so it runs beside the rest.
func (d Demand) rank(e *entry) int {
	switch {
	case !d.SavesStarts || !e.needsNewSystem():
		return 2
	case e.Kind == Forgotten:
		return 0
	}
	return 1
}

func (b *Board) candidates(d Demand) (all []*entry) {
	for _, e := range b.entries {
		if d.takes(e) {
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(x, y *entry) int {
		return cmp.Or(cmp.Compare(y.group, x.group), cmp.Compare(d.rank(x), d.rank(y)), cmp.Compare(b.priority(x.Kind), b.priority(y.Kind)))
	})
	return all
}

// priority puts dead connections off if the system promises no time. They then need rounds of their own, which often end their run.
func (b *Board) priority(k Kind) int {
	if k == Dead && !b.sys.PromisesTime() {
		return LongPause.priority()
	}
	return k.priority()
}

// Has reports whether Next would return a round.
func (b *Board) Has(d Demand) bool { return slices.ContainsFunc(b.entries, d.takes) }

// IsDone reports whether each item has its outcome.
func (b *Board) IsDone() bool {
	return !slices.ContainsFunc(b.entries, func(e *entry) bool { return e.Standing == Untried })
}

// Next returns the most urgent items that can share a round; nil if there are none. They are busy until they are settled or released.
func (b *Board) Next(d Demand) *Round {
	all := b.candidates(d)
	if len(all) == 0 {
		return nil
	}
	first := all[0]
	w := writer{Round: &Round{IsSuspect: first.group > 0}, sys: b.sys, timing: d.Timing, depth: b.depthOf, number: d.Number, needsCalm: d.isNewSystem()}
	var spent time.Duration
	rules := 0
	for _, e := range all {
		if len(w.Items) == d.Timing.mostItems() || rules+e.rules() > fault.MaxRequests {
			break
		}
		cost := d.Timing.cost(e.Item, w.Items)
		hasRoom := spent+cost <= d.Timing.budget(e.Item) || first.group > 0
		if e == first || (hasRoom && b.belongTogether(first, e) && !slices.ContainsFunc(w.Items, func(i Item) bool { return b.conflict(i, e.Item) })) {
			e.isBusy = true
			e.isMade = false
			spent += cost
			rules += e.rules()
			w.Items = append(w.Items, e.Item)
			w.patient = w.patient || e.attempts > 0
		}
	}
	w.IsAlone = d.isNewSystem() && w.IsSuspect && len(w.Items) == 1
	slices.SortStableFunc(w.Items, b.inOrder)
	w.write()
	return w.Round
}

// belongTogether keeps the items apart that need an instrument, that would excuse the others, or that would probably fail their round.
func (b *Board) belongTogether(x, y *entry) bool {
	class := func(e *entry) string {
		switch {
		case e.Kind.is(Power, LongPause, Forgotten), e.NeedsOneClient, e.Kind == Dead && !b.sys.PromisesTime():
			return string(e.Kind)
		case e.isWary:
			return e.Place
		}
		return ""
	}
	return x.group == y.group && class(x) == class(y)
}

// inOrder sorts the items of a round. A service is restarted before those that it calls, because its restart would mend its connections.
func (b *Board) inOrder(x, y Item) int {
	byService := 0
	if x.Kind.restarts() && y.Kind.restarts() {
		byService = cmp.Or(cmp.Compare(b.depthOf(x.Service), b.depthOf(y.Service)), cmp.Compare(x.Service, y.Service))
	}
	byAction := 0
	if x.Kind.is(NotDone, Idle) {
		byAction = cmp.Compare(y.Aim.Then, x.Aim.Then)
	}
	byCaller := 0
	if x.Kind.isQuick() && y.Kind.isQuick() {
		byCaller = cmp.Compare(b.depthOf(x.Aim.From), b.depthOf(y.Aim.From))
	}
	return cmp.Or(byService, byCaller, cmp.Compare(x.Kind.position(), y.Kind.position()), byAction, cmp.Compare(b.depthOf(x.Aim.From), b.depthOf(y.Aim.From)))
}

func (b *Board) depthOf(service string) int { return b.depth(service, nil) }

// depth returns the length of the longest chain of calls that ends at a service.
func (b *Board) depth(service string, path []string) (depth int) {
	const deepest = 6
	for _, caller := range b.callers[service] {
		if !slices.Contains(path, caller) && len(path) < deepest {
			depth = max(depth, 1+b.depth(caller, append(slices.Clip(path), service)))
		}
	}
	return depth
}

// conflict reports whether one of two items would mend what the other has broken, or keep it from happening.
func (b *Board) conflict(x, y Item) bool {
	if b.inOrder(x, y) > 0 {
		x, y = y, x
	}
	switch {
	case x.Kind == Migration && y.Kind == Migration:
		return x.Service == y.Service
	case x.Kind == FollowUp && y.Kind == FollowUp:
		return false
	case !x.Kind.restarts() || !y.Kind.restarts():
		return false
	}
	return (x.Kind == StartAlone && x.Service == y.Service) || slices.Contains(b.callers[x.Service], y.Service)
}

// Settle gives items their outcome.
func (b *Board) Settle(o Outcome, items ...Item) {
	for _, i := range items {
		*b.byName[i.Name()] = entry{Entry: Entry{Item: i, Outcome: o}}
	}
}

// Reopen takes back the outcome of items.
func (b *Board) Reopen(items ...Item) { b.Settle(Outcome{}, items...) }

// Spread makes items hit several tests from now on. Of those that cause a request, only some check what became of it.
func (b *Board) Spread(items ...Item) {
	for _, i := range items {
		b.byName[i.Name()].IsSpread = true
	}
}

// Release makes items wait for another round.
func (b *Board) Release(items ...Item) {
	for _, i := range items {
		b.byName[i.Name()].isBusy = false
	}
}

// Retry is Release for an item that a round has not made or not judged. After some attempts, it gets an outcome instead.
func (b *Board) Retry(i Item, last Outcome) {
	e := b.byName[i.Name()]
	e.Item = i // see Retargeted
	e.isBusy = false
	e.attempts++
	hasHadItsChance := last.Standing == NotApplicable && i.IsOptional && (e.attempts > 1 || i.Kind.is(Idle, Power, Migration, LateLogin, StartAlone))
	if e.attempts >= mostAttempts || hasHadItsChance {
		b.Settle(last, i)
	}
}

// Forgive gives an item its last attempt back if another fault of that round has hit its link. After one failure, a caller may avoid
// its callee for a long time.
func (b *Board) Forgive(missed, hit []Item) {
	for _, i := range missed {
		e := b.byName[i.Name()]
		isShadowed := slices.ContainsFunc(hit, func(other Item) bool { return other.Place == i.Place })
		if isShadowed && !i.IsOptional && e.attempts == mostAttempts-1 {
			e.attempts--
		}
	}
}

// RetryOnce is Retry for the first attempt. It reports whether that was the first, and otherwise changes nothing.
func (b *Board) RetryOnce(i Item) bool {
	e := b.byName[i.Name()]
	if e.attempts > 0 {
		return false
	}
	e.isBusy = false
	e.attempts++
	return true
}

// Suspect splits the items of a round that has gone wrong into smaller rounds. The named ones come first, each on a new system.
func (b *Board) Suspect(items, named []Item) {
	const mostNamed, mostSingly = 2, 4
	if len(items) == 1 {
		named = items
	}
	named = named[:min(len(named), mostNamed)]
	rest := slices.DeleteFunc(slices.Clone(items), func(i Item) bool {
		return slices.ContainsFunc(named, func(other Item) bool { return other.Name() == i.Name() })
	})
	size := 1
	if len(rest) > mostSingly {
		size = (len(rest) + mostSingly - 1) / int(math.Max(mostSingly, math.Sqrt(float64(len(rest)))))
	}
	slices.SortStableFunc(rest, func(x, y Item) int { return cmp.Compare(x.Kind.priority(), y.Kind.priority()) })
	groups := slices.Concat(slices.Collect(slices.Chunk(named, 1)), slices.Collect(slices.Chunk(rest, size)))
	for n, group := range slices.Backward(groups) {
		b.groups++
		for _, i := range group {
			e := b.byName[i.Name()]
			e.isBusy = false
			e.group = b.groups
			e.isNamed = n < len(named)
		}
	}
}

// Clear makes items no suspects any more.
func (b *Board) Clear(items ...Item) {
	for _, i := range items {
		e := b.byName[i.Name()]
		e.group = 0
		e.isNamed = false
	}
}

// Blame gives an item the outcome of a finding. It leaves out the items that would only repeat that.
func (b *Board) Blame(i Item, o Outcome) {
	b.Settle(o, i)
	if o.Standing == Warned {
		return
	}
	for _, e := range b.entries {
		switch {
		case e.Standing != Untried || e.Place != i.Place:
		case !e.isBusy && i.Aim.Then != "" && e.repeats(i):
			b.LeaveOut(i, e.Item)
		default:
			e.isWary = true
		}
	}
}

// LeaveOutSequels settles the items that begin with a fault that has failed by itself.
func (b *Board) LeaveOutSequels() {
	for _, e := range b.entries {
		if e.After == nil || e.Standing != Untried || e.isBusy {
			continue
		}
		at := slices.IndexFunc(b.entries, func(first *entry) bool {
			return first.Standing == Failed && first.After == nil && first.LeavesAs(*e.After)
		})
		if at >= 0 {
			b.LeaveOut(b.entries[at].Item, e.Item)
		}
	}
}

// LeaveOut settles items that would repeat the finding of another.
func (b *Board) LeaveOut(finding Item, items ...Item) {
	b.Settle(Outcome{Standing: LeftOut, Text: "it would only repeat the finding at " + finding.Name(), Cause: b.Outcome(finding).Cause}, items...)
}
