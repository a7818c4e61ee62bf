package check

import (
	"fmt"
	"time"

	"whitewater/internal/evidence/observe"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// Run is everything recorded about one run of a scenario. Times are CLOCK_MONOTONIC nanoseconds.
type Run struct {
	// Missing is the evidence that the run cannot show: the system does not have it, or the scenario has no clients.
	Missing Evidence
	// Irrelevant is the evidence that can never apply to this system or scenario. Checks that use it are neither run nor listed.
	Irrelevant Evidence

	// Promises are what the system promises. Each workload takes those that concern it, and has a default.
	Promises []string
	// Patience is how long replicas may go without progress. PromisesTime means that the system file states it.
	Patience     time.Duration
	PromisesTime bool

	// Drawn means that nobody chose the faults for their effect, so one that has an effect is enough.
	Drawn bool

	// Machines means that the nodes had machines of their own, so that faults of links acted on packets.
	Machines bool
	// NoLoad means that the system has neither clients nor tests.
	NoLoad bool
	// OnlyMetrics means that the harness has only scraped a cluster that it did not start. It knows neither events nor faults.
	OnlyMetrics bool

	Nodes             []string
	ElectionTimeout   time.Duration // the lower end of the random range
	HeartbeatInterval time.Duration

	History []load.Operation
	Events  map[string][]observe.Event  // by node, over all its incarnations, in the order of the event log
	Packed  map[string]*Events          // by node: in place of Events, for long runs. Checks read both through EventsOf
	Samples map[string][]observe.Sample // by node
	Proxy   []observe.Sample
	Witness *witness.Report // recorded after everything else; nil: not recorded
	Faults  []Fault
	Skips   []record.Skip

	Start, End int64
	Logs       map[string]Log // by node: its durable log at the end
	Expect     Expectations
	Limits     Limits

	// CheckCommand is the command that judges the run again, quoted for a shell and without flags for Limits; "": there is none.
	CheckCommand string

	// Visualization is the HTML file that shows a history which is not linearizable; "": none is written.
	Visualization string

	// Deprecated: Use ElectionTimeout.
	T time.Duration
	// Deprecated: No check reads it.
	Name string
	// Deprecated: No check reads it.
	Seed uint64
}

// Log is the durable log of a node, as /v1/log returns it. It begins with the first entry that was not compacted.
type Log struct {
	First   uint64     `json:"first"`
	Entries []LogEntry `json:"entries"` // First, First+1, …
}

// LogEntry is one entry of a Log.
type LogEntry struct {
	Index    uint64 `json:"index"`
	Term     uint64 `json:"term"`
	Checksum uint32 `json:"checksum"`
}

// At returns the entry at an index, if the log holds it.
func (l Log) At(index uint64) (LogEntry, bool) {
	if index < l.First || index-l.First >= uint64(len(l.Entries)) {
		return LogEntry{}, false
	}
	return l.Entries[index-l.First], true
}

// Expectations are the minimum numbers of successful operations. With fewer, the run is unknown. Final reads do not count.
type Expectations struct {
	MinOK      map[load.Kind]int
	MinOKTotal int
}

// Limits bound the search for a linearization, for all keys together. Beyond them the verdict is unknown.
type Limits struct {
	Time        time.Duration // default 20s, and 1s for every 5,000 operations
	MemoryBytes uint64        // allowed growth of the heap during the search; default 1 GiB
}

// Offset formats a moment as seconds since the start of the load.
func (r *Run) Offset(mono int64) string {
	return fmt.Sprintf("%+.3fs", time.Duration(mono-r.Start).Seconds())
}
