package stage

import (
	"strings"

	"whitewater/internal/check"
)

// Progress is the current state of a run.
type Progress struct {
	Phase  string        // start, the name of a step, recover, final, judge
	Line   int           // line of the current step in the scenario's file; 0: before or after the steps
	OK     int           // operations acknowledged so far
	Faults []check.Fault // faults that have begun, oldest first, without their effects

	// Waiting names the processes that are not ready yet, each with the last error of its test; "": none.
	Waiting string

	// Purpose says why the harness makes this run, if it follows another, and about how long it takes.
	Purpose string

	Reason  string // why the run takes longer than its plan says, such as a check that has failed; usually ""
	Outlook string // what the run is busy with, and how long the rest takes; may be ""

	// Deprecated: Use Faults.
	Fault string
}

// Active returns the names of the active faults.
func (p Progress) Active() string {
	var names []string
	for _, f := range p.Faults {
		if f.To == 0 {
			names = append(names, f.Name)
		}
	}
	return strings.Join(names, " ")
}
