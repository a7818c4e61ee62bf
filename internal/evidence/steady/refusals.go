package steady

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"
)

const (
	// inARow is how many requests a server must serve without a refusal between them. Under a brisk load, and after a relapse, it is
	// manyInARow, which exceeds the size of most pools of connections.
	inARow, manyInARow = 5, 24
	// chance is how likely a share of refusals may be to have gone unseen without faults, until the system is blamed for it.
	chance = 0.02
	// longestHang is for how long a request of the load may be open until nobody waits for its end.
	longestHang = 30 * time.Second
)

// target is a route to one replica. The name "" stands for all requests on its link.
type target struct {
	route
	node string
}

// tally counts how requests have ended.
type tally struct {
	served, refused int
	streak          int // served since the last refusal
	longestStreak   int
	refusedInARow   int
	relapses        int // refusals right after a request that was served
	isRecovered     bool
	lastCall        int64
	refusal         Request // the latest
}

func (c *tally) count(r Request) {
	c.lastCall = r.Ended
	if r.Answer != Refused {
		c.served++
		c.streak++
		c.longestStreak = max(c.longestStreak, c.streak)
		c.refusedInARow = 0
		return
	}
	if c.streak > 0 {
		c.relapses++
	}
	c.refused++
	c.streak = 0
	c.refusedInARow++
	c.isRecovered = c.isRecovered && c.refusedInARow < inARow
	c.refusal = r
}

// noteReply counts a request that has ended after the faults. One that is always refused without faults shows nothing.
func (t *Tracker) noteReply(f *flow, r Request) {
	if f.calm.served == 0 && f.calm.refused > 0 {
		return
	}
	t.tallyOf(target{f.link(), r.To}).count(r)
	if f.calm.served > 0 {
		t.tallyOf(target{f.route, r.To}).count(r)
	}
}

func (t *Tracker) tallyOf(one target) *tally {
	if t.replies[one] == nil {
		t.replies[one] = &tally{}
	}
	return t.replies[one]
}

// NoteOpen takes the requests of the load that have no reply yet. Their Took is their age.
func (t *Tracker) NoteOpen(now int64, open []Request) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, r := range open {
		f := t.flows[t.routeOf(r)]
		if f != nil && f.calm.served > 0 && r.Took > 3*f.took+lull/2 && r.Took < longestHang {
			f.hangsAt = now
		}
	}
}

// getUsedToRefusals takes the refusals of a node in this round for usual.
func (t *Tracker) getUsedToRefusals(node string) {
	for one, after := range t.replies {
		if f := t.flows[one.route]; f != nil && one.node == node && after.served > 0 {
			f.calm.served += after.served
			f.calm.refused += after.refused
		}
	}
}

// isSilent reports whether requests have stayed away for so long since a moment that none is waited for.
func (q inquiry) isSilent(since int64) bool {
	silence := lull
	if q.load != Ended { // a request to a server that hangs shows only when its caller gives up
		silence = inARow*lull + q.longestRefusal
	}
	return time.Duration(q.now-since) > silence
}

// isSpent reports whether it is too late to wait for more evidence.
func (q inquiry) isSpent() bool { return q.now > q.deadline+int64(longestHang) }

// refusals compares the share of refused requests with that before the faults: on each route, and on each link as a whole.
func (q inquiry) refusals() (lacks []Lack) {
	calm := map[route]tally{}
	hasMoved := map[route]bool{}
	for _, f := range q.allFlows {
		if link := f.link(); f.calm.served > 0 {
			calm[f.route] = f.calm
			calm[link] = tally{served: calm[link].served + f.calm.served, refused: calm[link].refused + f.calm.refused}
			standby := q.successor(f)
			hasMoved[link] = hasMoved[link] || (standby != nil && standby.isNew())
		}
	}
	order := func(a, b target) int {
		return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.name, b.name), cmp.Compare(a.from, b.from))
	}
	for _, one := range slices.SortedFunc(maps.Keys(q.replies), order) {
		if after := q.replies[one]; !q.nodes[one.node].last.Down && !q.hasRecovered(one, after, calm[one.route]) {
			lacks = append(lacks, q.refusal(one, *after, calm[one.route], hasMoved[one.link()])...)
		}
	}
	for link := range calm {
		isCalled := func(n *node) bool { return q.replies[target{link, n.last.Node}] != nil }
		if link.name == "" && link.from == "" && !q.anyReplica(link.to, isCalled) && !q.isSilent(q.healedAt) {
			lacks = append(lacks, Lack{Node: q.anyNode(link.to).last.Node, IsAwaited: true})
		}
	}
	return lacks
}

// hasRecovered reports whether enough requests in a row have been served. That lasts until several in a row are refused.
func (q inquiry) hasRecovered(one target, after *tally, calm tally) bool {
	if one.name != "" || (after.refused == 0 && one.from != "") {
		return after.refusedInARow == 0
	}
	needed := manyInARow
	if after.relapses == 0 && (q.load == Suite || time.Duration(q.now-max(q.healedAt, after.refusal.Ended)) > leastHold) {
		needed = inARow
	}
	if after.refused == 0 && time.Duration(q.now-q.healedAt) > leastHold {
		needed = 2
	}
	if calm.refused > 0 {
		needed = min(needed, 1+calm.served/calm.refused/2)
	}
	after.isRecovered = after.isRecovered || after.streak >= needed
	return after.isRecovered
}

// refusal describes a target that has not recovered. "hasMoved" says that a standby has taken over some requests of its link.
func (q inquiry) refusal(one target, after, calm tally, hasMoved bool) []Lack {
	lastCall := after.lastCall
	if f := q.flows[one.route]; f != nil {
		lastCall = max(lastCall, f.hangsAt)
	}
	isBlamed := q.nodes[one.node].blamed
	isUncalled := q.isSilent(lastCall) && !isBlamed
	// A refusal that came in time says nothing about the deadline, nor does one of a request that was sent during a fault.
	isLate := isBlamed || (after.refusal.Ended > q.deadline && after.refusal.Ended-int64(after.refusal.Took) >= q.healedAt)
	isWorse := isWorse(after, calm)
	mayTurnOutWorse := calm.served > 0 && (after.refusedInARow > 0 || (after.relapses > 1 && calm.served > after.longestStreak))
	isUndecided := (isWorse && !isLate) || (!isWorse && mayTurnOutWorse)
	lack := Lack{Node: one.node, IsAwaited: !isUncalled && !q.isSpent() && (q.now <= q.deadline || isUndecided)}
	if after.refused < 2 || (after.refusedInARow == 0 && after.relapses < 2) {
		return []Lack{lack}
	}
	total := after.refused + after.served
	lack.Text = fmt.Sprintf("%s to serve `%s` again; it has refused %d of %d", one.node, one.name, after.refused, total)
	if one.name == "" {
		lack.Text = fmt.Sprintf("%s to serve as before; it has refused %d of %d requests, last `%s`", one.node, after.refused, total, after.refusal.Name)
	}
	switch {
	case hasMoved:
		lack.But = "its callers have turned to another service"
		lack.IsAwaited = false
	case !isWorse:
		lack.But = "too few requests were seen to tell that from chance"
	case !isLate:
		lack.But = "it was not called after the time for recovery"
	}
	return []Lack{lack}
}

// isWorse reports whether a target surely refuses more than it did without faults.
func isWorse(after, calm tally) bool {
	const leastRefusals = 3
	if calm.served == 0 {
		return false
	}
	refusesAll := after.refusedInARow >= inARow || (after.served == 0 && after.refused >= leastRefusals)
	if refusesAll && calm.refused == 0 {
		return true
	}
	share := float64(after.refused) / float64(after.refused+after.served+1)
	luck := atMost(calm.refused, calm.refused+calm.served, share)
	if calm.refused == 0 && after.served > 0 { // a pool that uses its connections in turn never has a long streak
		luck = min(luck, exceedsAll(after.relapses, float64(calm.served)/float64(after.longestStreak)))
	}
	return after.refused >= inARow && after.streak < manyInARow && luck < chance
}

// exceedsAll returns the probability that a streak between random events is so many times as long as the longest of n others.
func exceedsAll(n int, times float64) float64 {
	product := 1.0
	for i := 1; i <= n; i++ {
		product *= float64(i) / (float64(i) + times)
	}
	return product
}

// atMost returns the probability of at most k events in n trials, each of which has the probability p.
func atMost(k, n int, p float64) (sum float64) {
	logTerm := float64(n) * math.Log1p(-p)
	for i := range k + 1 {
		sum += math.Exp(logTerm)
		logTerm += math.Log(float64(n-i) / float64(i+1) * p / (1 - p))
	}
	return sum
}
