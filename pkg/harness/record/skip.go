package record

import "time"

// Skip is a part of a run in which more time has passed for the programs than for the harness.
type Skip struct {
	From    int64         `json:"from"` // CLOCK_MONOTONIC nanoseconds
	To      int64         `json:"to"`   // 0: it has not ended
	Skipped time.Duration `json:"skipped"`
	Stride  time.Duration `json:"stride,omitempty"` // timers have fired up to this much late
	For     string        `json:"for,omitempty"`    // "": a step
}

// The values of Skip.For.
const (
	SkipForCheck    = "check"    // a last check was waiting; nothing depends on this skip
	SkipForTimeouts = "timeouts" // the system's longest time-out had to pass
)

// Length returns how much time has passed for the programs.
func (s Skip) Length() time.Duration { return time.Duration(s.To-s.From) + s.Skipped }
