package steady

import (
	"cmp"
	"slices"
	"time"
)

// longestPoll is the longest pause for which a process is watched to see whether it repeats a request.
const longestPoll = 10 * time.Second

// idleFlows returns those that a service has without load.
func (t *Tracker) idleFlows(service string) (all []*flow) {
	for _, f := range t.allFlows {
		if f.from == service && f.idle.last != 0 {
			all = append(all, f)
		}
	}
	return all
}

// countAnew forgets how often a service made its requests before a restart. Each start repeats some, which makes them no polls.
func (t *Tracker) countAnew(service string, restart int64) {
	for _, f := range t.idleFlows(service) {
		if f.idle.first < restart {
			f.idle = series{first: f.idle.last, last: f.idle.last}
		}
	}
}

// lastNews returns when a service last made a request of a new kind.
func (t *Tracker) lastNews(service string) (when int64) {
	for _, f := range t.idleFlows(service) {
		when = max(when, f.idle.first)
	}
	return when
}

// hasPolled reports whether a service has made a request with the name of a poll.
func (t *Tracker) hasPolled(service string, p Poll) bool {
	return slices.ContainsFunc(t.idleFlows(service), func(f *flow) bool { return f.name == p.Name })
}

// nextPollDue returns until when a request that is not yet regular may come again. The pause is the longest so far, or else the time
// for which the request has blocked and the process then sleeps.
func (t *Tracker) nextPollDue(n *node) (due int64) {
	for _, f := range t.idleFlows(n.Service) {
		pause := cmp.Or(f.idle.longestGap, f.took+n.life.nap)
		if !f.idle.isEven(n.life.readyAt) && pause <= longestPoll {
			due = max(due, min(f.idle.last, n.life.firstLook+int64(2*longestPoll))+int64(pause+lull/2))
		}
	}
	return due
}

// endOfSetup returns the age of a node at its last request that was no poll.
func (t *Tracker) endOfSetup(n *node, polls []Poll) (age time.Duration) {
	for _, f := range t.idleFlows(n.Service) {
		if !slices.ContainsFunc(polls, func(p Poll) bool { return p.Name == f.name }) {
			age = max(age, time.Duration(f.idle.last-n.last.Began))
		}
	}
	return min(age, n.life.start+calmWatch+longestPoll)
}

func (t *Tracker) calleesOf(service string) (callees []string) {
	for _, f := range t.idleFlows(service) {
		callees = append(callees, f.to)
	}
	slices.Sort(callees)
	return slices.Compact(callees)
}

// pollsOf returns the requests that a node's service repeats, the most frequent first.
func (t *Tracker) pollsOf(n *node, now int64) (polls []Poll) {
	for _, f := range t.idleFlows(n.Service) {
		if f.idle.isEven(n.life.readyAt) && isRecent(f.last, f.idle.longestGap, now) {
			polls = append(polls, Poll{Name: f.name, To: f.to, Every: f.idle.longestGap, Error: f.errs})
		}
	}
	slices.SortFunc(polls, func(a, b Poll) int {
		return cmp.Or(cmp.Compare(a.Every.Round(slot), b.Every.Round(slot)), cmp.Compare(a.Name, b.Name), cmp.Compare(a.To, b.To))
	})
	return polls
}

// markPolls marks the flows of the polls that this run or an earlier one has learned.
func (t *Tracker) markPolls(service string) {
	for _, p := range t.learned[service].Polls {
		if f := t.flowOf(route{service, p.To, p.Name}); f != nil {
			f.every = p.Every
			f.errs = f.errs || p.Error
			n := t.anyNode(service)
			isOfStart := func(one sample) bool { return one.ended < max(n.life.readyAt, n.life.firstRequest)+int64(lull/2) }
			f.latest = slices.DeleteFunc(f.latest, isOfStart)
			f.usual = f.latest.vigour()
			f.latest = nil
		}
	}
}

// settleFlows decides at the first fault what is demanded. A poll that has stopped after a fault in the first start is still demanded.
func (t *Tracker) settleFlows(now int64) {
	for _, f := range t.allFlows {
		if n := t.anyNode(f.from); f.every == 0 && n != nil && t.isSlowPoll(f, n) {
			f.every = f.idle.longestGap
		}
		if loaded := f.latest.vigour(); loaded != (vigour{}) {
			f.usual = vigour{min(f.usual.rate, loaded.rate), min(f.usual.waiters, loaded.waiters)}
		}
		f.hadLasted = f.hasLasted()
		habit := t.learned[f.from].Habit
		if f.every == 0 {
			f.isDropped = habit == Ends || t.hasStopped(f, now)
			continue
		}
		f.isDropped = habit != Stays
		if !t.tainted && !isRecent(f.last, f.pause(), now) { // it has ended, or waits for a long job
			f.excuse()
		}
	}
}

// isSlowPoll reports whether a flow that was too rare for the watch without load has since come at even intervals, whatever the load did.
func (t *Tracker) isSlowPoll(f *flow, n *node) bool {
	clock, _ := f.pace()
	isOfLoad := t.clock[clock] > 0 && 2*f.paces[clock].hits >= t.clock[clock]
	mean := time.Duration(f.idle.last-f.idle.first) / time.Duration(max(1, f.idle.slots-1))
	return !isOfLoad && f.idle.isEven(n.life.readyAt) && mean > calmWatch && f.idle.longestGap <= mean+mean/10
}
