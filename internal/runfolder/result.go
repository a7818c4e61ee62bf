package runfolder

import (
	"cmp"
	"errors"
	"os"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/pkg/harness/record"
)

// Result is the result of a run. Start and End are the times when the load began and ended. They, and the times in findings and faults,
// are CLOCK_MONOTONIC nanoseconds.
type Result struct {
	Scenario    string          `json:"scenario"`
	Notes       []string        `json:"notes,omitempty"` // the lab's notes that the scenario concerns; set by the caller
	File        string          `json:"file,omitempty"`  // set by the caller for a scenario outside the catalogue
	Settings    string          `json:"-"`               // the flags that changed the scenario, as typed; set by the caller
	Story       string          `json:"-"`               // the run in one sentence; set by the caller
	Report      string          `json:"-"`               // path of report.html; set by the caller; "": there is none
	Verdict     check.Verdict   `json:"verdict"`
	Summary     string          `json:"summary"`          // one line
	Listed      bool            `json:"listed,omitempty"` // Summary only lists the findings that have the verdict
	Seed        uint64          `json:"seed"`
	Again       string          `json:"again"`         // the command that runs the scenario again with this seed
	Try         int             `json:"try,omitempty"` // counts from 1; all earlier tries had the verdict unknown
	Folder      string          `json:"folder"`
	Started     time.Time       `json:"started"`
	Seconds     float64         `json:"seconds"`
	Interrupted bool            `json:"interrupted,omitempty"`
	Caught      *Caught         `json:"caught,omitempty"` // with expect_fail
	Control     *Control        `json:"control,omitempty"`
	Model       string          `json:"model,omitempty"` // set only for a history of another program, which has no seed
	Workload    string          `json:"workload,omitempty"`
	Promises    []string        `json:"promises,omitempty"` // what the run was judged by; none: the default of the workload
	Load        map[string]int  `json:"load"`               // acknowledged operations by kind
	Steps       Steps           `json:"steps,omitzero"`
	Elections   int             `json:"elections"`
	Still       float64         `json:"still"`              // longest wait for a processor, summed over one election timeout, in seconds
	Starved     bool            `json:"starved,omitempty"`  // the wait in Still was too long to judge timing
	Unproven    bool            `json:"unproven,omitempty"` // the system never served, and its file is probably wrong
	Findings    []check.Finding `json:"findings"`
	Warnings    []Warning       `json:"warnings,omitempty"`
	Properties  []Property      `json:"properties,omitempty"` // the system's own
	Messages    []string        `json:"messages,omitempty"`   // the last messages between nodes before the first failure
	Faults      []check.Fault   `json:"faults"`
	Leaders     []Leader        `json:"leaders,omitempty"` // every election, oldest first
	Clocks      []ClockMove     `json:"clocks,omitempty"`  // oldest first
	Skips       []record.Skip   `json:"skips,omitempty"`
	Clock       int64           `json:"clock"` // CLOCK_MONOTONIC at Started
	Start       int64           `json:"start"`
	End         int64           `json:"end"`

	// HeartbeatPeak is the most heartbeats that a node sent to one peer within one second, by the nodes' metrics; 0: not known.
	HeartbeatPeak int `json:"heartbeat_peak,omitempty"`
	// Committed is the highest commit index, and ElectionsWon the number of elections that were won, both by the nodes' metrics.
	Committed    int `json:"committed,omitempty"`
	ElectionsWon int `json:"elections_won,omitempty"`
	// Churn and Reigns are known if the nodes write events, and one of them has led.
	Churn  *churn.Churn  `json:"churn,omitempty"`
	Reigns []churn.Reign `json:"reigns,omitempty"`
	// WriteGap is the longest time without an acknowledged write, while clients were trying to write; 0: none tried, or not known.
	WriteGap time.Duration `json:"longest_without_write,omitempty"`
	// ExpectsFailure says that the scenario has expect_fail.
	ExpectsFailure bool `json:"expects_failure,omitempty"`
	// Description is that of the scenario, and PlantedBug the one that its nodes were given, if any; both are set by the caller.
	Description string `json:"-"`
	PlantedBug  string `json:"-"`
	// Gaps are the blind spots of a checklist; set by the caller.
	Gaps []Gap `json:"-"`
	// IsSkipped means that it passes without having been tried to its end, and Summary says why; set by the caller.
	IsSkipped bool `json:"-"`
}

// Gap is something that was not tested.
type Gap struct{ Name, Text string }

func (g Gap) String() string { return g.Name + ": " + g.Text }

// Name returns the arguments for "harness run": the scenario's name in the catalogue, or its file, and the settings.
func (r Result) Name() string {
	return cmp.Or(r.File, r.Scenario) + r.Settings
}

// NeverBegan reports whether an interrupt came before the scenario's turn.
func NeverBegan(r Result) bool { return r.Interrupted && r.Folder == "" && r.Model == "" }

// MoreThanExpected begins the summary of a run that has shown its expected failure and another bug.
const MoreThanExpected = "more has failed than expected: "

// Caught says how a planted bug was found.
type Caught struct {
	By    string  `json:"by"`    // name of the check that failed first
	After float64 `json:"after"` // seconds since the load began; the whole run if the finding has no time
}

// Result reads the verdict that was last written.
func (f *Folder) Result() (r Result, err error) {
	if err = f.ReadJSON(ResultFile, &r); !f.Manifest.Fields {
		r.readOldText()
	}
	if !f.Manifest.LastWords {
		r.readOldLastWords()
	}
	return r, err
}

// WriteResult replaces the verdict, and the list of faults that is kept beside it for other tools.
func (f *Folder) WriteResult(r Result) error {
	if err := f.WriteJSON(ResultFile, AsWritten(r)); err != nil {
		return err
	}
	file, err := os.Create(f.Path(FaultsFile))
	if err != nil {
		return err
	}
	lines := record.NewWriter(file)
	var errs []error
	for _, fault := range r.Faults {
		errs = append(errs, lines.Write(fault))
	}
	return errors.Join(append(errs, file.Close())...)
}
