package writes

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/writelog"
	"whitewater/pkg/harness/record"
)

// The names of the checks.
const (
	NameDoubled = "doubled-writes"
	NameLost    = "lost-writes"
)

// The promises that make the checks fail.
const (
	NoDoubledWrites = "no-doubled-writes"
	NoLostWrites    = "no-lost-writes"
)

// mostEvidence is how many cases a finding lists.
const mostEvidence = 10

// Promises returns the promises about writes.
func Promises() []string { return []string{NoDoubledWrites, NoLostWrites} }

// Run is what the checks need of a run.
type Run struct {
	writelog.Record
	Start  int64 // when the load began
	Faults []check.Fault
	Skips  []record.Skip
}

// Case is one write that was doubled or lost.
type Case struct {
	Text       string
	When, Seen int64  // as in a finding
	Node       string // that has stored it twice, or has served it
	Trace      writelog.Trace
}

// outcome is what one check has found.
type outcome struct {
	name, promise string
	noun          string // as in "doubled write"
	cases         []Case
	observed      check.Observed // To is 0 if nothing could be compared
	passed        string         // the summary without cases
	lacking       string         // the summary if nothing could be compared
}

func (r Run) outcomes() []outcome { return []outcome{r.doubled(), r.lost()} }

// Judge returns a finding for each check that has found something, or that one of the promises asks for.
func Judge(r Run, promises []string) (findings []check.Finding) {
	for _, o := range r.outcomes() {
		isPromised := slices.Contains(promises, o.promise)
		switch {
		case len(o.cases) > 0:
			findings = append(findings, o.finding(isPromised))
		case !isPromised:
		case o.observed.To != 0:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.Pass, Summary: o.passed, Observed: o.observed})
		case len(r.Faults) == 0:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.NotObserved, Summary: "the run has no fault"})
		default:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.Unknown, Summary: o.lacking})
		}
	}
	return findings
}

func (o outcome) finding(isPromised bool) check.Finding {
	first := o.cases[0]
	f := check.Finding{
		Check: o.name, Verdict: check.Fail, Summary: first.Text, When: first.When, Seen: first.Seen, Node: first.Node, Count: len(o.cases),
	}
	counted := "1 " + o.noun
	if len(o.cases) > 1 {
		counted = fmt.Sprintf("%d %ss", len(o.cases), o.noun)
		f.Summary += " (the first of " + counted + ")"
		for _, c := range o.cases[:min(len(o.cases), mostEvidence)] {
			f.Evidence = append(f.Evidence, c.Text)
		}
	}
	if !isPromised {
		f.Verdict = check.Allowed
		f.Notes = []string{counted}
	}
	return f
}

// Advice says what makes a run fail for a finding that is only a note. It returns "" for any other finding.
func Advice(f check.Finding) string {
	promise := map[string]string{NameDoubled: NoDoubledWrites, NameLost: NoLostWrites}[f.Check]
	if promise == "" || f.Verdict != check.Allowed {
		return ""
	}
	return fmt.Sprintf("To make this a failure, add `--promises %s`, or write `promises: [%[1]s]` in the system file or under `x-whitewater`.", promise)
}

// TraceOf returns the trace of the case that a finding describes. It returns false for the findings of other checks.
func TraceOf(r Run, f check.Finding) (writelog.Trace, bool) {
	for _, o := range r.outcomes() {
		if o.name == f.Check && len(o.cases) > 0 {
			return o.cases[0].Trace, true
		}
	}
	return writelog.Trace{}, false
}

// at returns a time as in "3.25 s".
func (r Run) at(mono int64) string {
	return fmt.Sprintf("%.2f s", time.Duration(mono-r.Start).Seconds())
}
