package campaignfolder

import (
	"cmp"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

// Format is the version of the folders that this harness writes. It rises when an older harness would misread a folder.
const Format = 2

// Manifest says what a hunt is about.
type Manifest struct {
	Format  int       `json:"format"`
	System  string    `json:"system"` // its name
	Digest  string    `json:"digest"` // of the system file with the changes of flags; see Difference
	Seed    uint64    `json:"seed"`
	Shard   int       `json:"shard"`  // counts from 1; 0 in a merged folder
	Shards  int       `json:"shards"` // 1: the hunt is not divided
	Again   string    `json:"again"`  // the command that continues the hunt
	Started time.Time `json:"started"`

	Portable string   `json:"portable,omitempty"` // like Digest, but the same wherever the files are
	Files    Files    `json:"files,omitempty"`    // when the hunt began; format 1 has none
	Changed  []string `json:"changed,omitempty"`  // the programs among them that changed while it ran
	Without  []string `json:"without,omitempty"`  // the kinds of faults that the user has left out, in order

	// Source is a digest of the user's own files and flags. It stays the same if another Harness derives another system from them.
	Source  string `json:"source,omitempty"`
	Harness string `json:"harness,omitempty"` // its version

	IsChecklist bool `json:"only_list,omitempty"` // no search follows the list

	Scope string `json:"scope,omitempty"` // says what the runs check, if that is less than usual

	Searches map[int]Search `json:"searches,omitempty"` // by shard

	Known    []string   `json:"known,omitempty"`    // regular expressions for the failures that the user has listed last
	Accepted known.List `json:"accepted,omitempty"` // the known findings of the last call
	Proposes bool       `json:"proposes,omitempty"` // that call had a file for them, so new entries are printed

	Faults      []string          `json:"faults"`                // the kinds that plans can have
	Unavailable map[string]string `json:"unavailable,omitempty"` // why each other kind is left out

	Merged []int `json:"merged,omitempty"` // in a merged folder: the shards whose runs it has, in ascending order
}

// Run is one run of the search. The runs that shrink a failure or repeat a doubt are not recorded.
type Run struct {
	Number  int           `json:"number"`  // counts from 1 over all shards
	Seed    uint64        `json:"seed"`    // follows from the hunt's seed and Number
	At      float64       `json:"at"`      // seconds of search until the run ended, without the time of shrinking
	Seconds float64       `json:"seconds"` // the length of the run
	Verdict check.Verdict `json:"verdict"`
	Unknown string        `json:"unknown,omitempty"` // see runfolder.KindOfUnknown; older folders lack it
	Check   string        `json:"check,omitempty"`   // the first that made the run fail or unknown
	Summary string        `json:"summary,omitempty"` // of that check
	Cause   string        `json:"cause,omitempty"`   // of a failure: see Failure.Cause
	Broad   string        `json:"broad,omitempty"`   // see Failure.Broad
	Known   bool          `json:"known,omitempty"`   // the user has listed all its findings as known
	OK      int           `json:"ok"`                // acknowledged operations
	Late    string        `json:"late,omitempty"`    // of a pass: what failed until the longest time-out had passed
	Noted   string        `json:"noted,omitempty"`   // of a pass: a write that was doubled or lost

	Warnings []Warning `json:"warnings,omitempty"` // older folders have only Late and Noted

	Steps        int    `json:"steps,omitempty"`         // that it has tried
	Skipped      int    `json:"skipped,omitempty"`       // of these
	FirstSkipped string `json:"first_skipped,omitempty"` // its name and the reason

	Identified   bool      `json:"identified,omitempty"`   // it was made with Manifest.Files
	Instrumented bool      `json:"instrumented,omitempty"` // it failed under the disk model or the tracer
	Findings     []Finding `json:"findings,omitempty"`     // all that failed
	Doubts       []Doubt   `json:"doubts,omitempty"`       // of an unknown run

	Begun  []string       `json:"begun,omitempty"`  // the kinds of its faults, with or without an effect
	Idle   []string       `json:"idle,omitempty"`   // those of Begun that met nothing, although the nodes had no way around them
	Faults map[string]int `json:"faults,omitempty"` // how many of each kind in Manifest.Faults had an effect
	Hit    []string       `json:"hit,omitempty"`    // the points at which a failpoint acted, as named in Reached.Points
	New    Reached        `json:"new,omitzero"`     // what no earlier run of this shard had reached

	NewAims []request.Aim `json:"new_aims,omitempty"` // the faults at requests that no earlier run of this shard had shown to be possible
	Struck  []request.Aim `json:"struck,omitempty"`   // those that it has carried out
	// Survived has, of a run that has not passed, those of the rounds before anything went wrong.
	Survived []request.Aim `json:"survived,omitempty"`

	Functions *Functions `json:"functions,omitempty"` // nil: it did not watch them

	Declared   []Property `json:"declared,omitempty"` // those that no earlier run of this shard had
	Properties Shown      `json:"properties,omitzero"`
}

func (r Run) cause() string { return cmp.Or(r.Cause, r.Check) }

// Finding is one thing that failed in a run.
type Finding struct {
	Check   string `json:"check"`
	Subject string `json:"subject,omitempty"` // see runfolder.Subject
	Cause   string `json:"cause"`
	Broad   string `json:"broad,omitempty"`
	Former  string `json:"former,omitempty"`
	Summary string `json:"summary"`
	Known   bool   `json:"known,omitempty"`

	WithoutFault string           `json:"without_fault,omitempty"` // see Failure; older folders have it as Former
	Sightings    []known.Sighting `json:"sightings,omitempty"`
	staysKnown   bool             // format 1 has not stored the pattern that it has matched
}

// Reached is what runs have shown of a system.
type Reached struct {
	States []string `json:"states,omitempty"` // roles, terms and lag of the nodes
	Lines  []string `json:"lines,omitempty"`  // kinds of lines in their output
	Points []string `json:"points,omitempty"` // calls on files
}

// Failure stands for all runs that failed with one cause. Its paths are relative to its own folder.
type Failure struct {
	Cause   string  `json:"cause"`            // Broad, with the kind of a wrong answer or the place of a crash
	Broad   string  `json:"broad,omitempty"`  // a check, or a crash's message without numbers; older folders have it as Cause
	Former  string  `json:"former,omitempty"` // the cause under which an older release has listed it, if that differs
	Key     string  `json:"key,omitempty"`    // what its runs have in common: that kind or place, or else Broad
	Excuse  string  `json:"excuse,omitempty"` // see IsDoubt
	Item    string  `json:"item,omitempty"`   // the name of the fault of the checklist that has shown it alone
	Summary string  `json:"summary"`
	Story   string  `json:"story,omitempty"` // its smallest example in one sentence, with the fault that is to blame
	Run     int     `json:"run"`             // the first with this cause
	At      float64 `json:"at"`              // see Run.At
	Found   Example `json:"found"`
	// Smallest is nil until the shrinking has ended.
	Smallest *Example `json:"smallest,omitempty"`
	// Control is nil until the control runs have ended.
	Control *runfolder.Control `json:"control,omitempty"`

	// Triggers has that of Smallest, and then those of other shrunk runs that resemble it. A run that resembles none becomes another failure
	// with the same Key. Its Cause, like that of a checklist's finding, ends with its faults, and WithoutFault is the part before them.
	Triggers     []Trigger `json:"triggers,omitempty"`
	WithoutFault string    `json:"without_fault,omitempty"`
	InVain       int       `json:"in_vain,omitempty"` // further runs of this cause that were shrunk, and showed no other bug

	Sightings []known.Sighting `json:"sightings,omitempty"` // of its first run
	Rounds    []int            `json:"rounds,omitempty"`    // the runs that have failed with the fault of Item before that was named
}

// Example is a scenario that has failed.
type Example struct {
	Scenario string  `json:"scenario"` // path of its file
	Report   string  `json:"report"`   // path of the report of a failed run
	Faults   int     `json:"faults"`   // steps that begin a fault, and entries of lists
	Clients  int     `json:"clients"`
	Seconds  float64 `json:"seconds"` // the length of that run
	Failed   int     `json:"failed"`  // so many of Tried runs failed
	Tried    int     `json:"tried"`
	// Otherwise counts those of the Tried runs that failed only with other causes, and OtherCauses names each of these once.
	Otherwise   int      `json:"otherwise,omitempty"`
	OtherCauses []string `json:"other_causes,omitempty"`
	// Command is what stands in front of the scenario's path in the command that runs it, such as "harness test etcd".
	Command string `json:"command"`
}
