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

// KindUnclear is the kind of a finding that may be right behaviour. No promise makes it a failure.
const KindUnclear = "unclear"

const (
	mostSubjects = 4  // of one check; each has a finding
	mostEvidence = 10 // cases that a finding lists
)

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
	Subject    string // the name of the client's request
	When, Seen int64  // as in a finding
	Node       string // that has stored it twice, or has served it
	Trace      writelog.Trace
}

// outcome is what one check has found.
type outcome struct {
	name, promise string
	cases         []Case
	unclear       []Case         // these may be right behaviour
	observed      check.Observed // To is 0 if nothing could be compared
	passed        string         // the summary without cases
	lacking       string         // the summary if nothing could be compared
}

func (r Run) outcomes() []outcome { return []outcome{r.doubled(), r.lost()} }

// Judge returns the findings of each check that has found something, or that one of the promises asks for.
func Judge(r Run, promises []string) (findings []check.Finding) {
	for _, o := range r.outcomes() {
		isPromised := slices.Contains(promises, o.promise)
		switch {
		case len(o.cases) > 0:
			findings = append(findings, o.findings(o.cases, isPromised)...)
		case !isPromised:
		case o.observed.To != 0:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.Pass, Summary: o.passed, Observed: o.observed})
		case len(r.Faults) == 0:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.NotObserved, Summary: "the run has no fault"})
		default:
			findings = append(findings, check.Finding{Check: o.name, Verdict: check.Unknown, Summary: o.lacking})
		}
		for _, f := range o.findings(o.unclear, false) {
			f.Kind = KindUnclear
			findings = append(findings, f)
		}
	}
	return findings
}

// findings has one for each subject, so that the first bug hides no other.
func (o outcome) findings(cases []Case, fails bool) (all []check.Finding) {
	var subjects []string
	for _, c := range cases {
		if len(subjects) == mostSubjects || slices.Contains(subjects, c.Subject) {
			continue
		}
		subjects = append(subjects, c.Subject)
		f := o.findingFrom(c, cases)
		if !fails {
			f.Verdict, f.Notes = check.Allowed, []string{c.Text}
		}
		all = append(all, f)
	}
	return all
}

func (o outcome) findingFrom(first Case, cases []Case) check.Finding {
	alike := slices.DeleteFunc(slices.Clone(cases), func(c Case) bool { return c.Subject != first.Subject })
	f := check.Finding{
		Check: o.name, Verdict: check.Fail, Summary: first.Text, When: first.When, Seen: first.Seen, Node: first.Node, Count: len(alike),
	}
	for _, c := range alike[1:] {
		if c.Seen == 0 {
			f.Later = append(f.Later, c.When)
		}
	}
	if len(alike) > 1 {
		f.Summary += fmt.Sprintf(" (the first of at least %d)", len(alike))
		for _, c := range alike[:min(len(alike), mostEvidence)] {
			f.Evidence = append(f.Evidence, c.Text)
		}
	}
	return f
}

// Advice says what makes a run fail for a finding that is only a warning. It returns "" for any other finding.
func Advice(f check.Finding) string {
	promise := map[string]string{NameDoubled: check.PromiseNoDoubledWrites, NameLost: check.PromiseNoLostWrites}[f.Check]
	if promise == "" || f.Verdict != check.Allowed || f.Kind == KindUnclear {
		return ""
	}
	return fmt.Sprintf("To make this a failure, add `--promises %s`, or write `promises: [%[1]s]` in the system file or under `x-whitewater`.", promise)
}

// TraceOf returns the trace of the case that a finding describes. It returns false for the findings of other checks.
func TraceOf(r Run, f check.Finding) (writelog.Trace, bool) {
	for _, o := range r.outcomes() {
		cases := slices.Concat(o.cases, o.unclear)
		i := slices.IndexFunc(cases, func(c Case) bool { return c.When == f.When })
		if o.name == f.Check && i >= 0 {
			return cases[i].Trace, true
		}
	}
	return writelog.Trace{}, false
}

// at returns a time as in "3.25 s".
func (r Run) at(mono int64) string {
	return fmt.Sprintf("%.2f s", time.Duration(mono-r.Start).Seconds())
}
