package steady

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// slot is the resolution in which the tracker counts requests.
const slot = 50 * time.Millisecond

// series is the times of some requests.
type series struct {
	first, last int64
	slots       int
	longestGap  time.Duration
}

func (s *series) add(when int64) {
	gap := time.Duration(when - s.last)
	switch {
	case s.slots == 0:
		*s = series{first: when, last: when, slots: 1}
	case gap >= slot:
		s.last = when
		s.slots++
		s.longestGap = max(s.longestGap, gap)
	}
}

// regularSlots is how often a request must be seen until it counts as regular.
const regularSlots = 3

// isRegular reports whether the requests have recurred for some time, and have not stopped.
func (s *series) isRegular(now int64) bool {
	const leastSpan = 800 * time.Millisecond
	return s.slots >= regularSlots && time.Duration(s.last-s.first) >= leastSpan && isRecent(s.last, s.longestGap, now)
}

// isRecent reports whether something that recurs after such pauses has not stopped.
func isRecent(last int64, pause time.Duration, now int64) bool {
	return time.Duration(now-last) <= 2*pause+500*time.Millisecond
}

// idleSeries is the requests with one signature before the load.
type idleSeries struct {
	series
	opaque bool
	took   time.Duration // the first
}

func (t *Tracker) noteIdle(one signature, r Request) {
	t.idleRequests.add(one)
	if t.series[one] == nil && len(t.series) < mostSignatures {
		t.series[one] = &idleSeries{opaque: r.Opaque, took: r.Took}
	}
	if s := t.series[one]; s != nil {
		s.add(r.Ended)
	}
}

// countAnew forgets how often a service made its requests before a restart. Each start repeats some, which makes them no polls.
func (t *Tracker) countAnew(service string, restart int64) {
	for one, s := range t.series {
		if one.from == service && s.first < restart {
			s.series = series{first: s.last, last: s.last}
		}
	}
}

// lastNews returns when a service last made a request of a new kind.
func (t *Tracker) lastNews(service string) (when int64) {
	for one, s := range t.series {
		if one.from == service {
			when = max(when, s.first)
		}
	}
	return when
}

// lastIdle returns when a service last made a request with some name before the load; 0: never.
func (t *Tracker) lastIdle(service, name string) (when int64) {
	for one, s := range t.series {
		if one.from == service && (one.name == name || (name == anyRequest && s.opaque)) {
			when = max(when, s.last)
		}
	}
	return when
}

// longestPoll is the longest pause for which a process is watched to see whether it repeats a request.
const longestPoll = 10 * time.Second

// nextPollDue returns until when a request that a node has made once or twice may come again. The pause is the last one, or else the
// time for which the request has blocked and the process then sleeps.
func (t *Tracker) nextPollDue(n *node) (due int64) {
	for one, s := range t.series {
		pause := cmp.Or(s.longestGap, s.took+n.life.nap)
		if one.from == n.Service && s.slots < regularSlots && pause <= longestPoll {
			due = max(due, min(s.last, n.life.firstLook+int64(2*longestPoll))+int64(pause+lull/2))
		}
	}
	return due
}

// endOfSetup returns the age of a node at its last request that was no poll.
func (t *Tracker) endOfSetup(n *node, polls []Poll) (age time.Duration) {
	for one, s := range t.series {
		isPoll := slices.ContainsFunc(polls, func(p Poll) bool { return p.Name == one.name || (p.Name == anyRequest && s.opaque) })
		if one.from == n.Service && !isPoll {
			age = max(age, time.Duration(s.last-n.last.Began))
		}
	}
	return min(age, n.life.start+calmWatch+longestPoll)
}

func (t *Tracker) calleesOf(service string) (callees []string) {
	for one := range t.series {
		if one.from == service && one.to != "" {
			callees = append(callees, one.to)
		}
	}
	slices.Sort(callees)
	return slices.Compact(callees)
}

// anyRequest is the name of a poll in a protocol that is not understood. Such requests cannot be told apart.
const anyRequest = "data"

// pollsOf returns the requests that a service repeats, the most frequent first.
func (t *Tracker) pollsOf(service string, now int64) (polls []Poll) {
	for one, s := range t.series {
		if one.from != service || one.to == "" || !s.isRegular(now) {
			continue
		}
		p := Poll{Name: one.name, To: one.to, Every: s.longestGap, Error: one.answer == Error}
		if s.opaque {
			p.Name = anyRequest
		}
		i := slices.IndexFunc(polls, func(other Poll) bool { return other.Name == p.Name })
		if i < 0 {
			polls = append(polls, p)
			continue
		}
		polls[i].To = min(polls[i].To, p.To)
		polls[i].Every = min(polls[i].Every, p.Every)
		polls[i].Error = polls[i].Error || p.Error
	}
	slices.SortFunc(polls, func(a, b Poll) int {
		return cmp.Or(cmp.Compare(a.Every.Round(slot), b.Every.Round(slot)), cmp.Compare(a.Name, b.Name))
	})
	return polls
}

// pollWatch follows one poll of a service. Any replica may make it, to any service.
type pollWatch struct {
	Poll
	last, beforeLast int64
	calm             series
	after            series
	failedAt         int64 // when a request with its name last failed
	silentAt         int64 // when a round last found that it had stopped without any trouble
}

func (t *Tracker) watchPolls(service string) {
	for _, p := range t.learned[service].Polls {
		t.polls[service] = append(t.polls[service], &pollWatch{Poll: p, last: t.lastIdle(service, p.Name)})
	}
}

func (w *pollWatch) matches(r Request) bool {
	isSame := w.Name == r.Name || (w.Name == anyRequest && r.Opaque)
	return isSame && (r.Answer != Error || w.Error)
}

// notePoll reports whether a request that was answered is one of the node's polls. After the faults, a worker may also take over a poll
// that it did not make before, as a standby does when it gets a lock.
func (t *Tracker) notePoll(n *node, r Request) bool {
	for _, w := range t.polls[n.Service] {
		if !w.matches(r) {
			continue
		}
		if time.Duration(r.Ended-w.last) >= slot {
			w.beforeLast = w.last
			w.last = r.Ended
		}
		switch t.phase {
		case loaded:
			w.calm.add(r.Ended)
		case healed:
			w.after.add(r.Ended)
		}
		return true
	}
	if t.phase != healed || n.called || n.calm.jobs.slots > 0 {
		return false
	}
	for _, others := range t.polls {
		for _, w := range others {
			if w.matches(r) {
				w.after.add(r.Ended)
			}
		}
	}
	return false
}

// creditPollsSince counts the polls that have come back between the end of the last fault and the end of the timeline.
func (t *Tracker) creditPollsSince(ended int64) {
	for _, all := range t.polls {
		for _, w := range all {
			if w.beforeLast > ended {
				w.after.add(w.beforeLast)
				w.after.add(w.last)
			}
		}
	}
}

// mayHaveFinished reports whether a poll has stopped without a sign of trouble, at an age that no run has seen it outlive.
func (t *Tracker) mayHaveFinished(n *node, w *pollWatch) bool {
	known := t.known[n.Service]
	isConfirmed := known.LateEnd > 0 && known.outlives(t.learned[n.Service].Watched)
	return !isConfirmed && (w.silentAt > w.last || !t.hadTroubleSince(n, w.last) || t.mayBeTroubleOfAnother(n, w))
}

// mayBeTroubleOfAnother reports whether a service's trouble may have been only that of another poll, which has come back.
func (t *Tracker) mayBeTroubleOfAnother(n *node, w *pollWatch) bool {
	isBack := func(other *pollWatch) bool { return other.after.slots >= 2 }
	hasRestarted := t.anyReplica(n, func(other *node) bool { return other.last.Began > w.last })
	return w.failedAt < w.last && !hasRestarted && slices.ContainsFunc(t.polls[n.Service], isBack)
}

// noteTrouble takes a request of a node that has failed.
func (t *Tracker) noteTrouble(n *node, r Request) {
	n.lastTrouble = r.Ended
	for _, w := range t.polls[n.Service] {
		if w.Name == r.Name {
			w.failedAt = r.Ended
		}
	}
}

func (t *Tracker) hadTroubleSince(n *node, when int64) bool {
	return t.anyReplica(n, func(other *node) bool { return other.lastTrouble > when || other.last.Began > when })
}

// ResumeFaults says that the first fault of a further round begins. Its trouble is not why a poll has stopped before it.
func (t *Tracker) ResumeFaults(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.nodes {
		for _, w := range t.polls[n.Service] {
			if !isRecent(w.last, max(w.Every, w.calm.longestGap), now) && !t.hadTroubleSince(n, w.last) {
				w.silentAt = now
			}
		}
	}
}

// dropStoppedPolls forgets those that have not lasted until the first fault. After a fault in the first start, that proves nothing.
func (t *Tracker) dropStoppedPolls(now int64) {
	for service, all := range t.polls {
		t.polls[service] = slices.DeleteFunc(all, func(w *pollWatch) bool {
			return t.learned[service].Habit != Stays || (!t.tainted && !isRecent(w.last, max(w.Every, w.calm.longestGap), now))
		})
	}
}

// hasFallenSilent reports whether a replica has made no request since the faults, while another has made many.
func (t *Tracker) hasFallenSilent(n *node) bool {
	makesMany := func(other *node) bool { return other.after.made.slots > 2*regularSlots }
	return len(t.polls[n.Service]) > 0 && n.calm.made.slots > 0 && n.after.made.slots == 0 && n.last.Runs && t.anyReplica(n, makesMany)
}

// doesNotPoll names the first poll that no replica has made twice, because one request may be only that of a start.
func (t *Tracker) doesNotPoll(n *node, now int64) Lack {
	n.stoppedAt = 0
	isCalled := t.anyReplica(n, func(other *node) bool { return other.called })
	if n.last.Down || (isCalled && t.hasStandbyTakenOver(n)) {
		return Lack{}
	}
	isBusy := func(other *node) bool {
		return !isCalled && (isRecent(other.lastJob, max(lull, other.calm.jobs.longestGap), now) || t.isAtWork(other))
	}
	for _, w := range t.polls[n.Service] {
		mayBeReplication := isCalled && w.Name == anyRequest // it changes its direction in a failover
		if w.after.slots < 2 && !mayBeReplication {
			text := fmt.Sprintf("%s to poll %s, as it did before", n.Service, w.Poll)
			lack := Lack{Text: text, Grace: 2 * max(w.Every, w.calm.longestGap), Slight: t.anyReplica(n, isBusy), Unsure: t.mayHaveFinished(n, w)}
			if lack.Unsure {
				n.stoppedAt = t.ageAt(n, w.last)
			}
			return lack
		}
	}
	return Lack{}
}
