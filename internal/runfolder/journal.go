package runfolder

import (
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// Entry is one line of the journal. It has exactly one of its fields. Times are CLOCK_MONOTONIC nanoseconds.
type Entry struct {
	Fault    *NumberedFault `json:"fault,omitempty"` // replaces an earlier entry with the same number
	Problem  *Problem       `json:"problem,omitempty"`
	Transfer *Transfer      `json:"transfer,omitempty"`
	Clock    *ClockMove     `json:"clock,omitempty"`
	Kill     *Kill          `json:"kill,omitempty"`
	Bypass   *Bypass        `json:"bypass,omitempty"`
	Phase    *Phase         `json:"phase,omitempty"` // only in a run that keeps going
	Trouble  *Trouble       `json:"trouble,omitempty"`
	Written  *Written       `json:"written,omitempty"`
	Settling *Settling      `json:"settling,omitempty"`
	State    *State         `json:"state,omitempty"`   // replaces every earlier one
	Healthy  int64          `json:"healthy,omitempty"` // when the calls under `healthy` of the system file succeeded

	Difference *record.Difference `json:"difference,omitempty"`
	Skip       *record.Skip       `json:"skip,omitempty"` // at its beginning, and again at its end
}

// Phase is the beginning of a phase or a step, before its delay. The step before it has ended.
type Phase struct {
	Name string `json:"name"`
	When int64  `json:"when"`
}

// NumberedFault is a fault and its position among the faults of the run, from 0.
type NumberedFault struct {
	Number int `json:"number"`
	check.Fault
}

// Bypass is a way past the proxy that was seen during a fault of links.
type Bypass struct {
	Fault int `json:"fault"` // its number
	record.Bypass
}

// Transfer is a transfer of leadership that a step asked for.
type Transfer struct {
	Step     string        `json:"step"`
	From     string        `json:"from"`
	To       string        `json:"to"`
	Term     uint64        `json:"term"` // of the old leader
	Asked    int64         `json:"asked"`
	Answered int64         `json:"answered"`
	Outage   time.Duration `json:"outage,omitempty"`   // longest allowed time without an acknowledged write; 0: any
	GivenUp  bool          `json:"given_up,omitempty"` // the transfer was expected to fail
}

// Kill is the end of a process that the harness has killed in order to restart it. The kills of faults are recorded as faults.
type Kill struct {
	Node    string `json:"node"`
	Process string `json:"process,omitempty"` // one of the node's further processes; "": its main process
	Mono    int64  `json:"mono"`
	// ReadsBack says that it came before the final reads, because the node's disk had failed.
	ReadsBack bool `json:"reads_back,omitempty"`
}

// ClockMove is a jump of a node's wall clock, or a change of its rate.
type ClockMove struct {
	Node string        `json:"node"`
	Mono int64         `json:"mono"` // when; CLOCK_MONOTONIC nanoseconds
	By   time.Duration `json:"by"`
	Rate float64       `json:"rate,omitempty"` // its seconds in one true second from now on; 0: as before
}

// Leader is a node that was elected.
type Leader struct {
	Node  string `json:"node"`
	Term  uint64 `json:"term"`
	Mono  int64  `json:"mono"`            // when; CLOCK_MONOTONIC nanoseconds
	Group string `json:"group,omitempty"` // that of the node
}

// State is what the runner knows about the run as a whole.
type State struct {
	Nodes    []Node        `json:"nodes,omitempty"`    // those that have been started
	Kinds    []load.Kind   `json:"kinds,omitempty"`    // the operations that the system has
	Workload string        `json:"workload,omitempty"` // what the clients do; "": they have not started, or the folder has no manifest
	Clients  int           `json:"clients,omitempty"`
	Ready    int64         `json:"ready,omitempty"`  // when the first members were ready
	Start    int64         `json:"start,omitempty"`  // when the load began
	End      int64         `json:"end,omitempty"`    // when it ended; 0: not yet
	Served   bool          `json:"served,omitempty"` // an operation has succeeded, or the scenario has no clients
	Leaders  []Leader      `json:"leaders,omitempty"`
	Exits    []record.Exit `json:"exits,omitempty"` // those that no step caused

	Steps       Steps   `json:"steps,omitzero"`
	Machine     Machine `json:"machine"`
	ProxyExited bool    `json:"proxy_exited,omitempty"`
	Silent      bool    `json:"silent,omitempty"` // the nodes of a switch have never called each other
	// DroppedPackets counts the packets that the switch between machines lost because it could not keep up.
	DroppedPackets uint64 `json:"dropped_packets,omitempty"`

	Ending Ending `json:"ending,omitempty"`
	At     int64  `json:"at"` // when this state was recorded
}

// Node is a node and its files, relative to the run folder.
type Node struct {
	ID       string `json:"id"`
	Events   string `json:"events,omitempty"`   // its events, or only what it applied
	Messages string `json:"messages,omitempty"` // its calls to other nodes

	NoClients bool `json:"no_clients,omitempty"` // clients cannot call it
	Untested  bool `json:"untested,omitempty"`   // it has never passed the test of readiness that its image implies

	// What the node shows of itself.
	Group  string `json:"group,omitempty"`
	Leads  bool   `json:"leads,omitempty"`
	Term   uint64 `json:"term,omitempty"`
	Commit uint64 `json:"commit,omitempty"`
	Unread string `json:"unread,omitempty"` // why the last reading of its status failed
}

// Machine is how well the machine served the run.
type Machine struct {
	Waited    time.Duration `json:"waited,omitempty"`     // most time that the harness waited for a processor within one election timeout
	DiskShort string        `json:"disk_short,omitempty"` // how little space the run's disk had left; "": enough
	// DiskShortFrom is when the disk was last seen with enough space before that; 0: never.
	DiskShortFrom int64 `json:"disk_short_from,omitempty"`
	DiskFull      bool  `json:"disk_full,omitempty"` // so little was left that writes may have failed
}

// Ending says how a run ended. It is "" while the run goes on, and after the harness was killed.
type Ending string

// The endings of a run.
const (
	Completed   Ending = "completed"   // all phases ran, as far as the system allowed
	Decided     Ending = "decided"     // the run was ended early, because its verdict was certain
	Interrupted Ending = "interrupted" // the user ended it
)

// Journal records the course of a run. Several goroutines may use it. A nil Journal discards everything.
type Journal struct {
	lines *record.Writer
	mu    sync.Mutex // guards err
	err   error
}

// NewJournal returns a journal that writes to w.
func NewJournal(w io.Writer) *Journal { return &Journal{lines: record.NewWriter(w)} }

// Add appends an entry. Err reports if that failed.
func (j *Journal) Add(e Entry) {
	if j == nil {
		return
	}
	err := j.lines.Write(e)
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.err == nil {
		j.err = err
	}
}

// Err returns the first error of Add.
func (j *Journal) Err() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.err
}

// Course is everything in a journal.
type Course struct {
	State
	Faults    []check.Fault // oldest first
	Problems  []Problem
	Transfers []Transfer
	Clocks    []ClockMove
	Kills     []Kill
	Bypasses  []Bypass
	Troubles  []Trouble
	Written   []Written
	Settling  *Settling // nil: the system has no rules about metrics, or has not recovered
	Healthy   []int64

	Differences []record.Difference
	Skips       []record.Skip // one that has not ended lasts until State.At
}

// Course reads the journal.
func (f *Folder) Course() (Course, error) {
	if f.Manifest.Format == 0 {
		return f.inferCourse()
	}
	var c Course
	var gap error
	err := Each(f, JournalFile, func(e Entry) {
		switch {
		case e.Fault != nil && e.Fault.Number == len(c.Faults):
			c.Faults = append(c.Faults, e.Fault.Fault)
		case e.Fault != nil && e.Fault.Number >= 0 && e.Fault.Number < len(c.Faults):
			c.Faults[e.Fault.Number] = e.Fault.Fault
		case e.Fault != nil:
			gap = errors.New(f.Path(JournalFile) + " is damaged: it lacks a fault")
		case e.Problem != nil:
			c.Problems = append(c.Problems, *e.Problem)
		case e.Transfer != nil:
			c.Transfers = append(c.Transfers, *e.Transfer)
		case e.Clock != nil:
			c.Clocks = append(c.Clocks, *e.Clock)
		case e.Kill != nil:
			c.Kills = append(c.Kills, *e.Kill)
		case e.Bypass != nil:
			c.Bypasses = append(c.Bypasses, *e.Bypass)
		case e.Trouble != nil:
			c.Troubles = append(c.Troubles, *e.Trouble)
		case e.Written != nil:
			c.Written = append(c.Written, *e.Written)
		case e.Difference != nil:
			c.Differences = append(c.Differences, *e.Difference)
		case e.Skip != nil:
			c.Skips = append(slices.DeleteFunc(c.Skips, func(s record.Skip) bool { return s.To == 0 }), *e.Skip)
		case e.Healthy != 0:
			c.Healthy = append(c.Healthy, e.Healthy)
		case e.Settling != nil:
			c.Settling = e.Settling
		case e.State != nil:
			if e.State.DroppedPackets > c.DroppedPackets {
				c.Troubles = append(c.Troubles, Trouble{Kind: PacketsDropped, From: c.At, To: e.State.At})
			}
			c.State = *e.State
		}
	})
	if n := len(c.Skips) - 1; n >= 0 && c.Skips[n].To == 0 {
		c.Skips[n].To = max(c.Skips[n].From+1, c.At)
	}
	if !f.Manifest.Fields {
		c.readOldText()
	}
	if !f.Manifest.LastWords {
		c.readOldLastWords()
	}
	return c, errors.Join(err, gap)
}
