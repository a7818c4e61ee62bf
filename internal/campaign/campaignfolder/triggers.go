package campaignfolder

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// Crash begins the cause of a crash.
const Crash = runfolder.CrashCause

// Trigger is what has led to a failure in one run, without the details in which the runs of one bug differ.
type Trigger struct {
	Kinds    []string      `json:"kinds,omitempty"`    // of its faults, sorted
	Messages []string      `json:"messages,omitempty"` // the parts of what the check said, without values
	Aims     []request.Aim `json:"aims,omitempty"`     // its faults at requests
}

// Has reports whether a trigger has all kinds of faults that another has.
func (t Trigger) Has(other Trigger) bool {
	return !slices.ContainsFunc(other.Kinds, func(kind string) bool { return !slices.Contains(t.Kinds, kind) })
}

// SoundsLike reports whether two triggers share a message.
func (t Trigger) SoundsLike(other Trigger) bool {
	return slices.ContainsFunc(other.Messages, func(message string) bool { return slices.Contains(t.Messages, message) })
}

// Resembles reports whether two shrunk scenarios probably show one bug.
func (t Trigger) Resembles(other Trigger) bool {
	return t.Has(other) || other.Has(t) || t.SoundsLike(other)
}

// Divisible reports whether other bugs with the key of a failure can be told from it. The key of a crash already names its bug.
func (f Failure) Divisible() bool {
	return f.Key != "" && len(f.Triggers) > 0 && !strings.HasPrefix(f.Cause, Crash)
}

// differs reports whether the shrunk scenarios of two failures show different bugs.
func (f Failure) differs(other Failure) bool {
	if f.Item != "" && other.Item != "" {
		return f.Item != other.Item
	}
	return f.Divisible() && other.Divisible() && !f.Triggers[0].Resembles(other.Triggers[0])
}

// Apart returns a divisible failure with a cause that tells it from the others of its key.
func (f Failure) Apart() Failure {
	return f.After(strings.Join(f.Triggers[0].Kinds, " and "))
}

// After returns the failure with some faults at the end of its cause.
func (f Failure) After(faults string) Failure {
	f.WithoutFault = cmp.Or(f.WithoutFault, f.Cause)
	f.Cause = f.WithoutFault + ", after " + faults
	return f
}

// CountUnder moves a failed run to another failure of the same key. Patterns for its own cause still match it.
func (r *Run) CountUnder(f Failure) {
	for i, one := range r.Findings {
		if one.Cause == r.Cause && r.Cause != f.Cause {
			r.Findings[i].Cause, r.Findings[i].WithoutFault = f.Cause, cmp.Or(one.WithoutFault, one.Cause)
		}
	}
	r.Cause = f.Cause
}

// claimFirstRuns gives each failure that was set apart its first run, which was recorded before the shrinking. A named fault also gets its rounds.
func claimFirstRuns(runs []Run, failures []Failure) {
	for _, f := range failures {
		isApart := f.Divisible() && f.WithoutFault != ""
		for i, r := range runs {
			isFirst := isApart && r.Number == f.Run && strings.HasPrefix(r.Cause, f.WithoutFault)
			isRound := r.Cause != "" && slices.Contains(f.Rounds, r.Number)
			if isFirst || isRound {
				runs[i].CountUnder(f)
			}
		}
	}
}

// joinTriggers returns the triggers of both lists, each once.
func joinTriggers(all, more []Trigger) []Trigger {
	for _, t := range more {
		if !slices.ContainsFunc(all, func(o Trigger) bool { return slices.Equal(o.Kinds, t.Kinds) && slices.Equal(o.Aims, t.Aims) }) {
			all = append(slices.Clip(all), t)
		}
	}
	return all
}
