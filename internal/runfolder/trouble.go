package runfolder

import "time"

// Trouble is a time in which the machine served the run badly. Times are CLOCK_MONOTONIC nanoseconds.
type Trouble struct {
	Kind TroubleKind   `json:"kind"`
	From int64         `json:"from"`
	To   int64         `json:"to"`
	Lost time.Duration `json:"lost,omitempty"` // for waits for a processor: how much of that time was spent waiting
}

// TroubleKind says what the machine lacked.
type TroubleKind string

// The kinds of trouble.
const (
	HarnessWaited  TroubleKind = "harness-waited"  // the harness waited for a processor for half of an election timeout
	NodesWaited    TroubleKind = "nodes-waited"    // a thread of a node waited for a processor that other programs had
	DiskShort      TroubleKind = "disk-short"      // the run's disk had little space
	PacketsDropped TroubleKind = "packets-dropped" // the switch between machines could not keep up
)

// Steps counts the steps of a plan with best_effort.
type Steps struct {
	Tried        int    `json:"tried"`
	Skipped      int    `json:"skipped"`
	FirstSkipped string `json:"first_skipped,omitempty"` // its name and the reason
}

// Starvation returns the shortest wait for a processor that can upset a system. It is longer than the Go runtime's own pauses.
func Starvation(electionTimeout time.Duration) time.Duration {
	return max(50*time.Millisecond, electionTimeout/2)
}
