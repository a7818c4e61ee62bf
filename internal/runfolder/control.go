package runfolder

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"

	"whitewater/internal/check"
)

// ControlFile has the [Control] of a failed run, if control runs were made.
const ControlFile = "control.json"

// ControlOutcome is what a failure needs, as control runs show.
type ControlOutcome string

// The outcomes.
const (
	NeedsFaults      ControlOutcome = "needs-faults"
	WithoutFaults    ControlOutcome = "without-faults"
	OnlyInstrumented ControlOutcome = "only-instrumented" // it shows only under the disk model or the tracer
	Undecided        ControlOutcome = "undecided"
)

// Instruments is the reason why a run is unknown whose failure is [OnlyInstrumented].
const Instruments = "instruments"

// Control is the result of the control runs of one failure.
type Control struct {
	Outcome     ControlOutcome `json:"outcome"`
	Summary     string         `json:"summary"`               // for people
	Instruments []string       `json:"instruments,omitempty"` // those of the failed run
	Faultless   Arm            `json:"without_faults,omitzero"`
	Bare        Arm            `json:"without_instruments,omitzero"` // and without faults
}

// Arm counts the control runs of one kind.
type Arm struct {
	Passed    int `json:"passed"`
	Failed    int `json:"failed"`              // in the same way
	Otherwise int `json:"otherwise,omitempty"` // failed in another way
	Unknown   int `json:"unknown,omitempty"`

	Checks []string `json:"checks,omitempty"` // the [Subject] of all that failed in the Failed runs
	Folder string   `json:"folder,omitempty"` // of one run; relative to the folder that has the failed run
}

// Runs returns how many there were.
func (a Arm) Runs() int { return a.Passed + a.Failed + a.Otherwise + a.Unknown }

// BlamesInstruments reports whether control runs were made, and the failure showed only under the instruments.
func (c *Control) BlamesInstruments() bool { return c != nil && c.Outcome == OnlyInstrumented }

const timeOut = "time-out"

// Subject names what has failed in a finding: its check, or one of that check's properties or commands. All time-outs are alike.
func Subject(f check.Finding) string {
	switch {
	case f.Kind == check.KindProperty:
		return f.Check + ": " + f.Said
	case f.Kind == check.KindCommand:
		return f.Check + ": " + f.Place.Code
	case cmp.Or(f.Class, check.Rows().Row(f.Check).Class) == check.Liveness:
		return timeOut
	}
	return f.Check
}

// Explains reports whether the instruments also account for a failure with this [Subject] in the same run: the control runs had it too, or
// it is a time-out, which may follow from any failure.
func (c *Control) Explains(subject string) bool {
	return c.BlamesInstruments() && (subject == timeOut || slices.Contains(c.Faultless.Checks, subject))
}

// AddControl gives a failed result what ControlFile says. If the instruments explain all its failures, the run is unknown. Its findings
// stay as they are, because instruments also expose real races.
func (f *Folder) AddControl(r *Result) error {
	if r.Verdict != check.Fail {
		return nil
	}
	if err := f.ReadJSON(ControlFile, &r.Control); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	stands := func(f check.Finding) bool { return f.Verdict == check.Fail && !r.Control.Explains(Subject(f)) }
	if r.Control.BlamesInstruments() && !slices.ContainsFunc(r.Findings, stands) {
		r.Verdict, r.Summary, r.Listed = check.Unknown, "it fails only under the harness's instrumentation: "+r.Summary, false
	}
	return nil
}
