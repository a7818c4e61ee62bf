package runfolder

import (
	"time"

	"whitewater/internal/check"
	"whitewater/internal/system"
)

// SystemFileFinding names the finding that an operation of the system file has never worked.
const SystemFileFinding = "system-file"

// LinkFaults names the problems and findings that say whether faults of links reached the nodes.
const LinkFaults = "link-faults"

// Problem is something that did not go as planned. The judge decides whose fault it is.
type Problem struct {
	Where string `json:"where"` // the phase or the part of the run, such as start, timeline or recovery
	Kind  Kind   `json:"kind"`
	Text  string `json:"text"`
	When  int64  `json:"when"`
	Since int64  `json:"since,omitempty"` // when the wait that ran out began; 0: there was none, or it is not known

	What   string `json:"what,omitempty"`   // Text without the step at its beginning
	Advice string `json:"advice,omitempty"` // how to make such a problem a failure

	// These are about a wait that ran out.
	Limit    time.Duration `json:"limit,omitempty"`    // that the user has stated for it; 0: the harness chose one
	Status   string        `json:"status,omitempty"`   // what the key status has never shown, although the wait may rely on it
	Changing bool          `json:"changing,omitempty"` // a change of members was unfinished
	Along    string        `json:"along,omitempty"`    // the nodes that were down only because they share a volume with one that lost power

	// The rest goes into the finding.
	About string      `json:"about,omitempty"` // see check.Finding.Kind
	Node  string      `json:"node,omitempty"`
	Place check.Place `json:"place,omitzero"`
	Said  string      `json:"said,omitempty"`
	Above string      `json:"above,omitempty"`
	Then  string      `json:"then,omitempty"`

	Stdout string `json:"stdout,omitempty"` // see [record.Exit.Stdout]
}

// AboutCheckThatWrote is Problem.About if the run has ended at a checkpoint, because a last check has changed data.
const AboutCheckThatWrote = "check-wrote"

// Kind says what a Problem shows.
type Kind string

// The kinds of problems.
const (
	Violation Kind = "violation" // the system did what a sound one never does
	TimedOut  Kind = "timed-out" // a wait ran out for something that a sound system does sooner or later
	Overdue   Kind = "overdue"   // likewise, and the time was promised; only releases up to 6b66484d wrote it
	Obstacle  Kind = "obstacle"  // the run could not go on as planned, which proves nothing about the system
	Abandoned Kind = "abandoned" // the run ended at a checkpoint; usually a finding says why
)

// Unpromised says how to promise the time of a wait that ran out; "" if it is promised, or if the problem is no such wait.
func (p Problem) Unpromised(sys *system.System) string {
	if p.Kind != TimedOut || p.Limit != 0 || sys.PromisesTime() {
		return ""
	}
	key := "failover"
	if sys.Has(system.Services) {
		key = "recovery"
	}
	return "the system file promises no time: state its `" + key + "`, and a longer wait is a failure"
}
