package check

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/pkg/harness/load"
)

// NameFailover is the name of the check that [Failover] returns.
const NameFailover = "failover"

const (
	// leastRefusals is how often each remaining node must have failed to serve a key after the promised time.
	leastRefusals = 2
	// leastReferrals is how often clients must have been sent to the lost node instead. They may wait there, and never reach all others.
	leastReferrals = 3
)

// NodeLoss is a time in which one node was dead, paused or cut off, and nothing else was wrong.
type NodeLoss struct {
	Node      string
	From, To  int64
	Remaining []string      // the other nodes that clients can call
	Failover  time.Duration // as promised
	// Partial means that only a key counts that was not served while others were. Nothing says that this node can be replaced at all.
	Partial bool
}

// FailoverMargin returns how long after the promised time a key must still fail. Single requests fail for many reasons.
func FailoverMargin(failover time.Duration) time.Duration {
	return max(failover/4, 500*time.Millisecond)
}

// Stall is a time in which clients kept asking to read or to write a key, and were not served.
type Stall struct {
	Key      string // "": operations without a key, or with several
	Writes   bool
	From, To int64          // the calls of the first and the last request
	Last     load.Operation // of the last request
}

// String describes the stall, as in "no write of r1.0 succeeded for 19.2s".
func (s Stall) String() string {
	what := map[bool]string{false: "read", true: "write"}[s.Writes]
	if s.Key != "" {
		what += " of " + s.Key
	}
	return fmt.Sprintf("no %s succeeded for %v", what, time.Duration(s.To-s.From).Round(100*time.Millisecond))
}

// Failover returns the check that every key is served again within the promised time after each of the losses.
func Failover(losses ...NodeLoss) Check {
	return Check{
		Name: NameFailover, Needs: "a failover", From: Clients,
		Examine: func(_ context.Context, r *Result) string {
			for _, l := range losses {
				stalls, keys := l.Stalls(r.Run.History)
				if r.Judged += keys; keys > 0 {
					r.Observed.Add(l.Node, l.From)
					r.Observed.Add(l.Node, l.To)
				}
				for _, s := range stalls {
					r.Fail(s.From+int64(l.Failover), l.Node, "%s after %s was lost, but the promised failover is %v; the last try: %s",
						s, l.Node, l.Failover, load.FirstProblem([]load.Operation{s.Last}, ""))
					r.Name(s.Last)
				}
			}
			r.Idle, r.Observed.Bounded = r.Judged == 0, true
			return fmt.Sprintf("keys were asked for while a node was lost, and none was refused for longer than promised (keys: %d, losses: %d)", r.Judged, len(losses))
		},
	}
}

// use is the reading or the writing of one key. A replica may serve the one while nobody serves the other.
type use struct {
	key    string
	writes bool
}

// request is an attempt of an operation.
type request struct {
	load.Attempt
	op *load.Operation
}

// Stalls returns the stalls that break the promise, oldest first, and the number of keys that clients asked for after the promised time.
func (l NodeLoss) Stalls(history []load.Operation) (stalls []Stall, keys int) {
	requests, served := l.requests(history)
	asked := map[string]bool{}
	for u, all := range requests {
		if all[len(all)-1].Call > l.From+int64(l.Failover) {
			asked[u.key] = true
		}
		for _, failed := range l.streaks(all) {
			if first, last := failed[0], failed[len(failed)-1]; l.breaks(failed, served[u.writes]) {
				stalls = append(stalls, Stall{Key: u.key, Writes: u.writes, From: first.Call, To: last.Call, Last: *last.op})
			}
		}
	}
	slices.SortFunc(stalls, func(a, b Stall) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Key, b.Key)) })
	return stalls, len(asked)
}

// requests returns the requests during the loss, and the successful reads (false) and writes (true) among them, in the order of their calls.
// It leaves out kinds of operations that had not worked before.
func (l NodeLoss) requests(history []load.Operation) (requests map[use][]request, served map[bool][]request) {
	worked := map[load.Kind]bool{}
	for i := range history {
		if op := &history[i]; op.Outcome == load.OK && op.Return < l.From {
			worked[op.Kind] = true
		}
	}
	requests, served = map[use][]request{}, map[bool][]request{}
	for i := range history {
		op := &history[i]
		for _, a := range op.Attempts {
			if a.Local || a.Call < l.From || a.Call > l.To || a.Outcome != load.OK && (a.Return > l.To || !worked[op.Kind]) {
				continue
			}
			u := use{op.Key, op.Writes()}
			if requests[u] = append(requests[u], request{a, op}); a.Outcome == load.OK {
				served[u.writes] = append(served[u.writes], request{a, op})
			}
		}
	}
	for _, all := range slices.AppendSeq(slices.Collect(maps.Values(requests)), maps.Values(served)) {
		slices.SortStableFunc(all, func(a, b request) int { return cmp.Compare(a.Call, b.Call) })
	}
	return requests, served
}

// streaks returns the series of failed requests. A success ends one, and so does a pause in which the key may have been served unnoticed.
func (l NodeLoss) streaks(requests []request) (all [][]request) {
	start, until := 0, int64(0)
	for i, r := range requests {
		if i > start && (r.Outcome == load.OK || r.Call-until > int64(l.Failover)) {
			all, start = append(all, requests[start:i]), i
		}
		if until = max(until, r.Return); r.Outcome == load.OK {
			start = i + 1
		}
	}
	if start < len(requests) {
		all = append(all, requests[start:])
	}
	return all
}

// breaks reports whether a series of failed requests proves that a key was not served in time. After that time, every remaining node must
// have failed, because any of them may be the new leader; or these nodes must still have sent clients to the lost one.
func (l NodeLoss) breaks(failed, served []request) bool {
	due := failed[0].Call + int64(l.Failover)
	if l.Partial {
		i, _ := slices.BinarySearchFunc(served, due, func(r request, t int64) int { return cmp.Compare(r.Call, t) })
		if i == len(served) {
			return false
		}
		due = served[i].Return
	}
	persists := func(least int, counts func(request) bool) bool {
		n, last := 0, due
		for _, r := range failed {
			if r.Call > due && counts(r) {
				n, last = n+1, r.Call
			}
		}
		return n >= least && last-due >= int64(FailoverMargin(l.Failover))
	}
	if persists(leastReferrals, func(r request) bool { return r.Node != l.Node && r.Next == l.Node }) {
		return true
	}
	return len(l.Remaining) > 0 && !slices.ContainsFunc(l.Remaining, func(node string) bool {
		return !persists(leastRefusals, func(r request) bool { return r.Node == node })
	})
}
