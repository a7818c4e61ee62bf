package campaignfolder

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/runfolder"
)

// Doubt is a failure of a run that an excuse has made unknown.
type Doubt struct {
	Finding
	Excuse  string               `json:"excuse"`
	OfHost  bool                 `json:"of_host,omitempty"` // the excuse is trouble of the host
	Outcome runfolder.Recurrence `json:"outcome"`
	// OutOfTime says that --shrink-for has ended its repeats, or something else has after it had come back.
	OutOfTime bool `json:"out_of_time,omitempty"`
}

// IsDoubt reports whether a failure has an excuse, and is listed only because it has recurred.
func (f Failure) IsDoubt() bool { return f.Excuse != "" }

// WithExcuse returns the cause of a doubt, which differs from that of the same finding without an excuse.
func WithExcuse(cause, excuse string) string { return cause + " (in doubt: " + excuse + ")" }

func withoutExcuse(cause string) string { return strings.Split(cause, " (in doubt: ")[0] }

// groupDoubts lists the doubts that recur, and counts the known ones. It returns the failures that are no doubts.
func (s *Summary) groupDoubts(runs []Run, failures []Failure) []Failure {
	recurring, known := groups{}, groups{}
	for _, r := range runs {
		for _, d := range r.Doubts {
			g := Group{Cause: d.Cause, Summary: d.Summary, Excuse: d.Excuse}
			switch {
			case d.Known:
				known.add(d.Cause, g, r)
			case d.Outcome == runfolder.Recurs:
				recurring.add(d.Cause, g, r)
			case d.Outcome == runfolder.NotRepeated && (!d.OfHost || d.OutOfTime):
				s.Unrepeated = append(s.Unrepeated, fmt.Sprintf("run %d has an unconfirmed failure, and was not repeated: %s", r.Number, g.Text()))
			}
		}
	}
	for _, f := range failures {
		if !f.IsDoubt() {
			continue
		}
		runs := max(1, recurring[f.Cause].Runs) // the hunt may have been killed before it recorded the run
		recurring[f.Cause] = Group{Cause: f.Cause, Summary: f.Summary, Excuse: f.Excuse, Runs: runs, First: f.Run, At: f.At, Failure: &f}
	}
	s.InDoubt, s.Known = recurring.sorted(), known.sorted()
	return slices.DeleteFunc(failures, Failure.IsDoubt)
}

// recurs reports whether a run has a doubt that has recurred.
func (r Run) recurs() bool {
	return slices.ContainsFunc(r.Doubts, func(d Doubt) bool { return d.Outcome == runfolder.Recurs && !d.Known })
}

// unknownGroup returns the group of an unknown run, and its key. Runs of older folders have no doubts.
func (r Run) unknownGroup() (key string, g Group) {
	g = Group{Cause: r.Check, Summary: r.Summary, Unknown: r.Unknown}
	if len(r.Doubts) > 0 {
		first := r.Doubts[0]
		g.Cause, g.Summary, g.Excuse = first.Check, first.Summary, first.Excuse
	}
	return g.Cause + "\n" + number.ReplaceAllString(g.Summary, "0"), g
}
