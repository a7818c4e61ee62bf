package view

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// Write is a write that was doubled or lost: the first of its kind of request.
type Write struct {
	Title    string    // as in "A doubled write"
	Text     string    // "": the story of the run or a warning says it
	Advice   string    // how to make it a failure; "": it is one, or a warning says that
	Requests []Request // by time
}

// writes reads the traces of doubled and lost writes.
func (r *reader) writes(failed *Check) {
	isAboutWrites := func(f check.Finding) bool { return f.Check == writes.NameDoubled || f.Check == writes.NameLost }
	if !slices.ContainsFunc(r.result.Findings, isAboutWrites) {
		return
	}
	seen, err := runfolder.ReadWrites(r.folder)
	if err != nil {
		r.run.missing("The record of the writes cannot be read: %v.", err)
	}
	run := writes.Run{Record: seen, Start: r.result.Start, Faults: r.result.Faults, Skips: r.result.Skips}
	for _, f := range r.result.Findings {
		trace, found := writes.TraceOf(run, f)
		if !found {
			continue
		}
		w := Write{Title: "A " + strings.TrimSuffix(f.Check, "-writes") + " write", Requests: r.follow(trace)}
		if f.Kind == writes.KindUnclear {
			w.Title += ", perhaps"
		}
		isWarning := slices.ContainsFunc(f.Notes, r.run.warnsOf)
		if !isWarning && (failed == nil || failed.Summary != f.Summary) {
			w.Text, w.Advice = upperFirst(f.Summary)+".", writes.Advice(f)
		}
		r.run.Requests.Writes = append(r.run.Requests.Writes, w)
	}
}

// follow returns the requests of a trace, those with its marks, and those that a fault has hit meanwhile.
func (r *reader) follow(trace writelog.Trace) []Request {
	var times []int64
	for _, ref := range trace.Requests {
		times = append(times, ref.Sent)
	}
	from, to := r.since(slices.Min(times)), r.since(slices.Max(times))
	var named []Request
	var others Trail
	_ = r.eachRequest(func(one Request, marks []request.Mark) { // draw reports the error
		isOne := func(ref writelog.Ref) bool {
			return r.since(ref.Sent) == one.Sent && ref.From == one.From && ref.To == one.To
		}
		isMarked := slices.ContainsFunc(marks, func(m request.Mark) bool { return slices.Contains(trace.Marks, m) })
		isHitMeanwhile := one.Fault != nil && one.Ended >= from && one.Sent <= to
		if slices.ContainsFunc(trace.Requests, isOne) {
			named = append(named, one)
		} else if isMarked || isHitMeanwhile {
			others.add(one)
		}
	})
	return slices.SortedStableFunc(slices.Values(append(named, others.Requests...)), bySent)
}
