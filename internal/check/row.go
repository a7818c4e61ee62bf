package check

import (
	"cmp"
	"math"
	"slices"
)

// Row is all that the judge, the reports and the manual know about a check.
type Row struct {
	Name    string
	Class   Class
	Source  Source
	Rank    int    // of several failures, a report leads with that of the lowest rank
	Family  string // checks of one family see the same bugs; "": it has none
	Promise string // what must hold
}

// Class is the sort of a failure. It decides what can excuse it.
type Class string

// The classes.
const (
	Safety       Class = "safety"       // something happened that must never happen
	Crash        Class = "crash"        // a program ended by itself, or reported its own bug
	Liveness     Class = "liveness"     // something did not happen in time
	Precondition Class = "precondition" // the run has tested too little; that is never a failure
)

// Source is what a check looks at.
type Source string

// The sources.
const (
	Answers  Source = "answers"       // what the clients were told
	Commands Source = "test commands" // their exit codes
	Metrics  Source = "metrics"       // samples of the nodes' metrics
	Programs Source = "programs"      // their exits, output and assertions
	Protocol Source = "protocol"      // the nodes' event logs, and the messages between them
	Requests Source = "requests"      // the requests between the machines
	Harness  Source = "harness"       // the steps and waits of the run
)

// Complete reports whether the source records everything that happens. The others show only the moments at which someone asked.
func (s Source) Complete() bool { return s == Programs || s == Protocol || s == Harness }

// InWords reports whether the summary of a failure reads as a whole sentence, without the check's promise.
func (s Source) InWords() bool { return s != Answers && s != Protocol }

// Table is a list of checks.
type Table []Row

// Row returns the row of a check. One that is not listed gets the strictest: few things excuse it, and its pass needs evidence.
func (t Table) Row(name string) Row {
	if i := t.index(name); i < len(t) {
		return t[i]
	}
	return Row{Name: name, Class: Safety, Source: Answers, Rank: RankOther}
}

func (t Table) index(name string) int {
	if i := slices.IndexFunc(t, func(r Row) bool { return r.Name == name }); i >= 0 {
		return i
	}
	return len(t)
}

// SameFamily reports whether two checks belong to one family.
func (t Table) SameFamily(a, b string) bool {
	family := t.Row(a).Family
	return family != "" && family == t.Row(b).Family
}

// CausesFirst compares the names of two findings that make a run unknown.
func (t Table) CausesFirst(a, b string) int { return cmp.Compare(t.index(a), t.index(b)) }

// Failing returns the names of the checks whose failure a scenario can demand.
func (t Table) Failing() (names []string) {
	for _, r := range t {
		if r.Class != Precondition || r.Name == NameLoad { // released scenarios may name it
			names = append(names, r.Name)
		}
	}
	return names
}

// Leading returns the index of the failure that a reader should see first, or -1. Among equals, that is the earliest.
func (t Table) Leading(findings []Finding) int {
	named := slices.ContainsFunc(findings, func(f Finding) bool {
		return f.Verdict == Fail && f.Anomaly() != "" && t.Row(f.Check).Rank < RankOther
	})
	rank := func(f Finding) int {
		if named && f.Anomaly() == "" { // a wrong answer of a known kind tells more
			return max(RankOther, t.Row(f.Check).Rank)
		}
		return t.Row(f.Check).Rank
	}
	best := -1
	for i, f := range findings {
		if f.Verdict == Fail && (best < 0 || cmp.Or(cmp.Compare(rank(f), rank(findings[best])), EarliestFirst(f, findings[best])) < 0) {
			best = i
		}
	}
	return best
}

// EarliestFirst compares the times of two findings. One without a time comes last.
func EarliestFirst(a, b Finding) int {
	return cmp.Compare(cmp.Or(a.When, math.MaxInt64), cmp.Or(b.When, math.MaxInt64))
}
