package writes

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/writelog"
	"whitewater/pkg/harness/record"
)

func (r Run) lost() outcome {
	o := outcome{
		name: NameLost, promise: check.PromiseNoLostWrites,
		lacking: "no resource could be compared with the baseline: let the tests read what they write with GET, and leave some of it",
	}
	lasting := writelog.Lasting(r.Resources, r.Calm)
	kept, unexplained := 0, 0
	for _, one := range r.Resources {
		switch {
		case !lasting[one.Group] || one.Read.Sent >= r.Calm.After:
		case one.MayBeLost() && r.isOutlived(one):
			o.cases = append(o.cases, r.caseOfLoss(one))
		case one.State == writelog.Kept:
			kept++
			o.observed = check.Observed{What: "resources that were read again", From: r.Start, To: max(o.observed.To, one.Seen)}
			if one.Change != nil {
				o.unclear = append(o.unclear, r.caseOfChange(one))
			}
		default:
			unexplained++
		}
	}
	o.passed = fmt.Sprintf("%s that clients had read %s still there after the faults", plural.Count(kept, "resource"), plural.Agree(kept, "is", "are"))
	if unexplained > 0 {
		o.observed = check.Observed{}
		o.lacking = fmt.Sprintf("%s that clients had read %s gone, but %s may have expired: no other was seen to last as long",
			plural.Count(unexplained, "resource"), plural.Agree(unexplained, "is", "are"), plural.Agree(unexplained, "it", "they"))
	}
	return o
}

// isOutlived reports whether another resource shows that one which is gone has not expired. If time has jumped since that one was born,
// only an older resource can show this.
func (r Run) isOutlived(gone writelog.Resource) bool {
	movesClocks := func(f check.Fault) bool {
		return (f.Kind == check.FaultClock || f.Kind == check.FaultDrift) && f.End() >= gone.Born
	}
	skips := func(s record.Skip) bool { return s.To == 0 || s.To >= gone.Born }
	hasJumped := slices.ContainsFunc(r.Faults, movesClocks) || slices.ContainsFunc(r.Skips, skips)
	return slices.ContainsFunc(r.Resources, func(other writelog.Resource) bool {
		return other.Outlives(gone) && (!hasJumped || other.IsOlder(gone))
	})
}

func (r Run) caseOfLoss(gone writelog.Resource) Case {
	now := "it is not found"
	switch gone.State {
	case writelog.Emptied:
		now = "it lacks what the client had written"
	case writelog.Redirected:
		now = "its address only redirects"
	case writelog.Kept:
		now = partOf(gone.Change) + " no longer has the value that the client had written and read"
	}
	did := "created"
	if strings.HasPrefix(gone.Read.Name, "GET ") {
		did = "read"
	}
	text := fmt.Sprintf("a client %s a resource with `%s` to %s at %s, but after the faults %s; without faults such resources stay",
		did, gone.Read.Name, gone.Read.To, r.at(gone.Read.Sent), now)
	return Case{Text: text, Subject: gone.Read.Name, When: gone.Read.Sent, Seen: gone.Seen, Node: gone.Read.To, Trace: gone.Trace}
}

func (r Run) caseOfChange(one writelog.Resource) Case {
	text := fmt.Sprintf("a client read a resource with `%s` to %s at %s, but after the faults %s differs; "+
		"a write was lost, unless the system changes that by itself", one.Read.Name, one.Read.To, r.at(one.Read.Sent), partOf(one.Change))
	return Case{Text: text, Subject: one.Read.Name, When: one.Read.Sent, Seen: one.Seen, Node: one.Read.To, Trace: one.Trace}
}

func partOf(c *writelog.Change) string {
	if c.Field == "" {
		return "its content"
	}
	return "its field `" + c.Field + "`"
}
