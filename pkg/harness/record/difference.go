package record

import "time"

// Difference is something that a node has met under the harness's instruments, and would not have met on plain Linux.
type Difference struct {
	Node string `json:"node"`
	What string `json:"what"` // a clause, as in "the timers of io_uring keep the true time"
	From int64  `json:"from"` // CLOCK_MONOTONIC nanoseconds; it explains no earlier failure
	// Lasted is set if an instrument only held the node up for so long. That can happen repeatedly.
	Lasted time.Duration `json:"lasted,omitempty"`

	Broke bool `json:"broke,omitempty"` // an instrument has stopped working, so the run cannot pass
	// Harmless means that the program was only tested less, which explains no failure.
	Harmless bool `json:"harmless,omitempty"`
	// Slight means that it can explain a time-out or a crash, but no wrong answer to a client. An example is a wait that has ended late.
	Slight bool `json:"slight,omitempty"`
}
