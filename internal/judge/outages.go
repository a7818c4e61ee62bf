package judge

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

const findNodeFaults = "node-faults"

// faultReach finds the faults that have missed the servers or the links at which they were aimed.
type faultReach struct {
	*facts
	timing *timing
	format int // of the folder

	missed int64 // when a fault first missed the server of a node; 0: never
	flaws  []check.Finding
}

// judgeOutages adds a finding if a node showed a sign of life while it was paused or dead. The fault has then missed the server.
func (r *faultReach) judgeOutages(e *check.Run) {
	for _, f := range e.Faults {
		for _, o := range f.Outages {
			o.To = min(cmp.Or(o.To, f.End()), f.End())
			if o.To == load.Forever && r.course.Ending == "" {
				o.To = r.knownUntil() // the journal may lack the node's start
			}
			sign, when := signOfLife(o, e.History)
			if sign == "" {
				continue
			}
			state := "dead"
			if f.Kind == check.FaultPause {
				state = "paused"
			}
			text := fmt.Sprintf("%s %s %s while it was %s, so the fault %q has missed the server: the system file's `command` must start the server "+
				"itself, not through a service manager or a container daemon", e.Offset(when), o.Node, sign, state, f)
			if o.Sign == "" {
				text += "; or a client talks to another node than the one that it was given: `client.url` must name the node's own address, " +
					"and a client program must not follow redirects or fail over by itself"
			}
			r.missed = o.From
			r.flaws = append(r.flaws, check.Finding{Check: findNodeFaults, Verdict: check.Unknown, Node: o.Node, When: when, Summary: text})
			return
		}
	}
}

// signOfLife returns what a node did during its outage, and when; "" if it did nothing. A request that began before the outage, or ended
// after it, proves nothing.
func signOfLife(o check.Outage, history []load.Operation) (sign string, when int64) {
	if o.Sign != "" {
		return o.Sign, o.SignAt
	}
	// The history is in the order of the calls, and no attempt begins before its operation.
	end, _ := slices.BinarySearchFunc(history, o.To, func(op load.Operation, t int64) int { return cmp.Compare(op.Call, t) })
	answers := 0
	for i := range history[:end] {
		if history[i].Return < o.From {
			continue
		}
		for _, a := range history[i].Attempts {
			if a.Node == o.Node && a.Call > o.From && a.Return < o.To && (a.Outcome == load.OK || a.Status != 0) {
				answers, when = answers+1, min(cmp.Or(when, a.Return), a.Return)
			}
		}
	}
	switch answers {
	case 0:
		return "", 0
	case 1:
		return "answered a request", when
	}
	return "answered " + plural.Count(answers, "request"), when
}

func (r *faultReach) missedServer(f check.Finding) []trouble {
	if r.missed == 0 {
		return nil
	}
	return canCause("a fault had missed the server of a node", since(r.missed, f)...)
}
