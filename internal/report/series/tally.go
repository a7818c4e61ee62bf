package series

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Counts says how runs have ended.
type Counts struct {
	Planned int
	Passed  int
	Failed  int
	Unknown int
	Retried int // of those that passed: an earlier try was unknown
}

// Finished returns the number of runs with a result.
func (c Counts) Finished() int { return c.Passed + c.Failed + c.Unknown }

// Unfinished returns the number of runs that have not begun, or have not got to their end.
func (c Counts) Unfinished() int { return c.Planned - c.Finished() }

// Verdict is fail if any run has failed, pass if all planned runs have passed, and otherwise unknown.
func (c Counts) Verdict() check.Verdict {
	switch {
	case c.Failed > 0:
		return check.Fail
	case c.Passed < c.Planned:
		return check.Unknown
	}
	return check.Pass
}

// String returns a text such as "20 of 50 runs finished: 18 passed, 2 failed, 0 unknown".
func (c Counts) String() string {
	return fmt.Sprintf("%d of %d runs finished: %d passed, %d failed, %d unknown", c.Finished(), c.Planned, c.Passed, c.Failed, c.Unknown)
}

// Row has the runs of one scenario.
type Row struct {
	Counts
	// Scenario names and describes the scenario. Its Again repeats the whole row.
	Scenario runfolder.Result
	Kinds    []Kind // failures first, and among those the most frequent

	warnings []warning
	seconds  float64
	started  time.Time
}

// warning stands for the warnings with one subject.
type warning struct {
	first runfolder.Warning
	seed  uint64 // of the run with the first
	runs  int
}

// Add counts a finished run, and reports whether it is the first of a kind that did not pass.
func (r *Row) Add(result runfolder.Result) (isNewKind bool) {
	r.seconds += result.Seconds
	r.started = cmp.Or(r.started, result.Started)
	r.addWarnings(result)
	switch result.Verdict {
	case check.Pass:
		r.Passed++
		if result.Try > 1 {
			r.Retried++
		}
		return false
	case check.Fail:
		r.Failed++
	default:
		r.Unknown++
	}
	kind := KindOf(result)
	i := slices.IndexFunc(r.Kinds, kind.isLike)
	if i < 0 {
		r.Kinds = append(r.Kinds, kind)
	} else {
		r.Kinds[i].Runs++
	}
	slices.SortStableFunc(r.Kinds, byImportance)
	return i < 0
}

func (r *Row) addWarnings(result runfolder.Result) {
	counted := map[string]bool{}
	for _, w := range result.Warnings {
		subject := subjectOf(w)
		if counted[subject] {
			continue
		}
		counted[subject] = true
		i := slices.IndexFunc(r.warnings, func(old warning) bool { return subjectOf(old.first) == subject })
		if i < 0 {
			r.warnings = append(r.warnings, warning{first: w, seed: result.Seed, runs: 1})
		} else {
			r.warnings[i].runs++
		}
	}
}

// subjectOf returns what warnings must share to be counted together. Each accepted finding has its own count.
func subjectOf(w runfolder.Warning) string {
	if w.Check == runfolder.KnownWarning {
		return w.Text
	}
	return w.Check
}

// Result sums up the row as one result, with a finding for each kind.
func (r *Row) Result() runfolder.Result {
	result := r.Scenario
	result.Verdict = r.Verdict()
	result.Summary = r.String()
	result.Seconds = r.seconds
	result.Started = r.started
	for _, k := range r.Kinds {
		result.Findings = append(result.Findings, k.finding())
	}
	for _, w := range r.warnings {
		text := fmt.Sprintf("in %d of %d runs, such as with seed %d: %s", w.runs, r.Finished(), w.seed, w.first.Text)
		result.Warnings = append(result.Warnings, runfolder.Warning{Check: w.first.Check, Text: text})
	}
	return result
}

// Tally has a row for each scenario. It is not safe for concurrent use.
type Tally []*Row

// Total adds up the rows.
func (t Tally) Total() Counts {
	var sum Counts
	for _, r := range t {
		sum.Planned += r.Planned
		sum.Passed += r.Passed
		sum.Failed += r.Failed
		sum.Unknown += r.Unknown
		sum.Retried += r.Retried
	}
	return sum
}

// Results returns the [Row.Result] of each row.
func (t Tally) Results() (all []runfolder.Result) {
	for _, r := range t {
		all = append(all, r.Result())
	}
	return all
}
