package draw

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// followUps is how many requests a step fails because they appear only under its faults.
const followUps = 4

// choosesRequests decides whether a plan consists of faults at requests. They find most at first, when they meet each client for the first
// time. Later they must leave room for the faults of disks and clocks.
func (t *timeline) choosesRequests(d stage.Dice) bool {
	const firstPlans = 10
	switch number := t.known.Number; {
	case t.drawer.whyNot(atRequests()) != "":
		return false
	case len(t.style.having(func(m move) bool { return m.fault != "" })) == 0:
		return true
	case !t.drawer.scope.Unlike:
		return false
	case len(t.known.Aims) == 0:
		return number == 1
	case t.known.InRounds && !slices.ContainsFunc(t.known.Aims, func(a repertoire.Aim) bool { return a.Planned > 0 }):
		return true
	case number <= firstPlans && t.known.SlowStart:
		return number%5 != 0
	case number <= firstPlans:
		return number%5 != 2
	case slices.ContainsFunc(t.known.Aims, func(a repertoire.Aim) bool { return a.Planned+a.Hit == 0 }):
		return d.Chance(0.6)
	}
	return d.Chance(0.3)
}

// learnRequests is a short and calm plan. One fault follows, because a run without any would prove nothing.
func (t *timeline) learnRequests() {
	t.pause = 2 * time.Second
	if t.known.InRounds && t.round == 0 { // the next round has the faults
		t.await(&step.Await{Ops: 10}, 2)
		return
	}
	if halts := t.style.having(func(m move) bool { return m.InJepsen && m.Halts && !m.OnDisk }); len(halts) > 0 {
		t.close(t.openAt(halts[0], oneNode, ""))
	} else if t.drawer.Draws(request.LoseReply) {
		t.add(plan.Step{Action: &fault.Request{From: t.anyCaller(), To: selector.Of(selector.All), Then: request.LoseReply}})
	}
	t.await(&step.Await{Ops: 10}, 2)
}

func (t *timeline) anyCaller() selector.Selector {
	if t.drawer.System.Has(system.ClientFaults) {
		return selector.Of(selector.All, selector.Clients)
	}
	return selector.Of(selector.All)
}

// failRequests tries many aims. Kills come early, because a restart would mend a leak or a hang that another fault has caused. Faults that
// make a caller wait come last, because it makes no other requests meanwhile.
func (t *timeline) failRequests() {
	if len(t.known.Aims) == 0 {
		t.learnRequests()
		return
	}
	hitsStart := t.round == 0 && (!t.known.SlowStart || t.Chance(0.3))
	if first := t.firstAims(); len(first) > 0 && hitsStart {
		t.addRequests("start", t.requestsFor(first), 0)
	}
	t.pause = 500 * time.Millisecond // the trap learns which requests are not new
	t.await(&step.Await{Ops: 20}, 3)
	if t.known.SlowStart {
		t.addCheapestFirst()
	} else {
		t.addHalts()
		t.addRequests("holds", t.some(12, request.HoldReply, request.Hold), 2*time.Second)
		t.addRequests("losses", t.withFollowUps(t.some(48, losses()...)), 5*time.Second)
		t.addWaits()
	}
	t.addForgetting()
	t.await(&step.Await{Ops: 20}, 3)
}

// losses returns the actions that take no time.
func losses() []request.Action {
	return slices.DeleteFunc(request.Actions(), func(a request.Action) bool { return !a.Breaks() || a == request.LeaveDead })
}

// addForgetting lets every other plan end with a forgotten connection, until each has been tried. Such a connection stays so for the
// rest of its run, and many would empty any pool.
func (t *timeline) addForgetting() {
	const mostInARun = 2
	isUntried := func(a repertoire.Aim) bool { return a.Then == request.Forget && a.Hit == 0 && a.Planned < 2 }
	isDue := (t.known.Number%2 == 0 && slices.ContainsFunc(t.known.Aims, isUntried)) || t.Chance(0.1)
	if each := t.some(1, request.Forget); isDue && len(each) > 0 && t.forgotten < mostInARun {
		t.pause += 500 * time.Millisecond // the connections that the other faults have ended are made again
		t.addRequests("forget", each, 2*request.LongIdle)
	}
}

// some returns up to so many of the least tried faults with these actions.
func (t *timeline) some(most int, actions ...request.Action) []fault.Request {
	return t.requestsFor(leastWorn(t.Dice, t.known.Aims, most, func(a repertoire.Aim) bool { return !a.FirstStart && a.Then.Is(actions...) }))
}

func (t *timeline) addHalts() {
	t.addRequests("pauses", t.some(3, request.PauseCaller, request.PauseCallee), 8*time.Second)
	t.addRequests("kills", t.some(6, request.KillCaller, request.KillCallee), 2*time.Second)
}

func (t *timeline) addWaits() {
	t.addRequests("waits", t.some(14, request.LateReply, request.Late, request.LeaveDead), min(5*t.timeoutOf(""), 30*time.Second))
}

// addCheapestFirst draws a round of a system that starts slowly. New writes get one of their own, because faults at logins and reads
// keep the load from reaching them. A restart or a wait takes the time of many losses, so only some rounds have those.
func (t *timeline) addCheapestFirst() {
	const most, limit, slowEvery = 60, 30 * time.Second, 3
	isQuick := func(a repertoire.Aim) bool {
		return !a.FirstStart && (a.Then.Is(losses()...) || a.Then.Is(request.HoldReply, request.Hold))
	}
	if t.addNewWrites(most, limit) {
		return
	}
	if t.known.Number%slowEvery == 2 {
		t.addHalts()
	}
	t.addRequests("losses", t.withFollowUps(t.requestsFor(leastWorn(t.Dice, t.known.Aims, most, isQuick))), limit)
	if t.known.Number%slowEvery == 1 {
		t.addWaits()
	}
}

// addNewWrites reports whether it has found writes of the load that are yet to be hit. Their lost replies get a round of their own: they find
// most, and in one list each fault at a request would come before any at its reply.
func (t *timeline) addNewWrites(most int, limit time.Duration) bool {
	newWrites := func(actions ...request.Action) []fault.Request {
		return t.requestsFor(leastWorn(t.Dice, t.known.Aims, most, func(a repertoire.Aim) bool {
			return a.Then.Is(actions...) && a.Writes && !a.FirstStart && !a.BroughtOut && a.Hit == 0 && a.Planned < 2
		}))
	}
	each := newWrites(request.LoseReply)
	if len(each) == 0 {
		each = newWrites(request.Lose, request.Refuse, request.Abort, request.CloseReply)
	}
	t.addRequests("writes", each, limit)
	return len(each) > 0
}

// firstAims returns at most two for each service. A service makes most requests of its start only once.
func (t *timeline) firstAims() []repertoire.Aim {
	taken := map[string]int{}
	return slices.DeleteFunc(leastWorn(t.Dice, t.known.Aims, fault.MaxRequests, func(a repertoire.Aim) bool { return a.FirstStart }), func(a repertoire.Aim) bool {
		taken[a.From]++
		return taken[a.From] > 2 || (a.Hit > 0 && t.Chance(0.8))
	})
}

func (t *timeline) addRequests(name string, each []fault.Request, limit time.Duration) {
	if len(each) == 0 {
		return
	}
	within := time.Second
	if each[0].Idle > 0 {
		within += request.LongIdle
	}
	if t.Chance(0.1) { // for rare requests
		within, limit = 5*within, 3*limit
	}
	if t.known.SlowStart { // a pool may need seconds to connect again, and a round that ends early has wasted its checks
		within = max(within, 7*time.Second)
	}
	limit = max(limit, 3*t.known.SuiteTime.Round(time.Second))
	if t.round > 0 {
		name = fmt.Sprintf("%s-%d", name, t.round)
	}
	t.add(plan.Step{Name: "request-" + name, Action: &fault.Requests{Each: each, Limit: yamlfile.Duration(limit)}, Within: yamlfile.Duration(within)})
}

// withFollowUps adds losses of the requests by which callers handle these faults. That finds bugs which need two, without trying all pairs.
func (t *timeline) withFollowUps(each []fault.Request) []fault.Request {
	if len(each) == 0 || !t.drawer.Draws(request.Lose) || t.drawer.System.NeedsMajority { // several at once could leave no majority
		return each
	}
	followUp := fault.Request{From: selector.Of(selector.All), New: true, Then: request.Lose, For: yamlfile.Duration(repertoire.Retries)}
	return append(slices.Repeat([]fault.Request{followUp}, followUps), each...)
}

func (t *timeline) requestsFor(aims []repertoire.Aim) (each []fault.Request) {
	kinds := kindsOf(t.known.Aims)
	for _, a := range aims {
		r := fault.RequestAt(a.Aim)
		if !a.FirstStart {
			r.For = yamlfile.Duration(t.lengthOf(a).Round(time.Millisecond))
		}
		if !a.FirstStart && !a.Empty && a.Then.AtReply() && kinds.canBeEmpty(a.Aim) {
			r.Finds = trap.Something
		}
		each = append(each, r)
	}
	return each
}

// lengthOf draws how long an action lasts.
func (t *timeline) lengthOf(a repertoire.Aim) time.Duration {
	switch a.Then {
	case request.CloseIdle, request.ResetIdle: // all idle connections of the link, as when a proxy restarts, or one
		return stage.OneOf(t.Dice, 0, repertoire.AllIdle)
	case request.Abort: // a conflict seldom comes twice
		return 0
	case request.Lose, request.Close, request.Refuse, request.Throttle:
		if a.Hit > 0 {
			return stage.OneOf(t.Dice, 0, 0, repertoire.Retries, 10*repertoire.Retries)
		}
		return repertoire.Retries
	case request.Late, request.LateReply:
		if a.Hit > 0 && t.Chance(0.01) {
			return 35 * time.Second
		} else if t.known.Timeouts[a.From] == 0 {
			return 6 * time.Second
		}
	}
	return repertoire.UsualLength(a.Then, t.timeoutOf(a.From))
}

// timeoutOf returns how long a service waits for a reply; "": the most patient one.
func (t *timeline) timeoutOf(service string) time.Duration {
	longest := slices.Max(slices.AppendSeq([]time.Duration{repertoire.UsualTimeout}, maps.Values(t.known.Timeouts)))
	return cmp.Or(t.known.Timeouts[service], longest)
}
