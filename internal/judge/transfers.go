package judge

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// writeOutage returns a finding about how long no write was acknowledged during each transfer of leadership.
func writeOutage(transfers []runfolder.Transfer, history []load.Operation) check.Finding {
	f := check.Finding{Check: plan.FindOutage, Verdict: check.Pass}
	longest := time.Duration(0)
	acks := acknowledged(history)
	for _, h := range transfers {
		outage := outageIn(h, acks)
		line := fmt.Sprintf("%s: from %s to %s, answered after %v, no acknowledged write for %v", h.Step, h.From, h.To,
			time.Duration(h.Answered-h.Asked).Round(time.Millisecond), outage.Round(time.Millisecond))
		f.Evidence = append(f.Evidence, line)
		if !h.GivenUp {
			longest = max(longest, outage)
		}
		if h.Outage > 0 && outage > h.Outage && f.Verdict == check.Pass {
			f.Verdict, f.When, f.Node = check.Fail, h.Asked, h.From
			f.Summary = fmt.Sprintf("%s, more than the %v allowed", line, h.Outage)
		}
	}
	if f.Verdict == check.Pass {
		f.Summary = fmt.Sprintf("%s; during those that succeeded, the longest time without an acknowledged write was %v",
			plural.Count(len(transfers), "transfer"), longest.Round(time.Millisecond))
	}
	return f
}

// ack is the acknowledgement of a write.
type ack struct {
	mono int64
	term uint64
}

// acknowledged returns the acknowledgements of writes in order of time.
func acknowledged(history []load.Operation) []ack {
	var acks []ack
	for _, op := range history {
		if op.Outcome == load.OK && op.Writes() {
			acks = append(acks, ack{op.Return, op.Term})
		}
	}
	slices.SortFunc(acks, func(a, b ack) int { return cmp.Compare(a.mono, b.mono) })
	return acks
}

// outageIn returns the longest gap between acknowledgements during the transfer. The measurement starts at the last acknowledgement before
// the request, and stops at the first one from the new leader. If the transfer is expected to fail, the measurement stops at the first
// acknowledgement after the response. outageIn returns math.MaxInt64 if that acknowledgement never came.
func outageIn(h runfolder.Transfer, acks []ack) time.Duration {
	longest, last := int64(0), h.Asked
	for _, a := range acks {
		if a.mono < h.Asked {
			last = a.mono
			continue
		}
		longest, last = max(longest, a.mono-last), a.mono
		if a.term > h.Term || h.GivenUp && a.mono > h.Answered {
			return time.Duration(longest)
		}
	}
	return math.MaxInt64
}
