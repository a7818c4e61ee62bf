package trigger

import (
	"errors"
	"fmt"
	"time"

	"whitewater/pkg/chaos/match"
	"whitewater/pkg/wire"
)

// The phases of a trigger.
const (
	Before = "before" // when the message has been received; the changes affect the message itself
	After  = "after"  // when the message has been written completely to its receiver
)

// Rule says when a trigger fires.
type Rule struct {
	Name   string
	Phase  string        // Before or After
	Times  int           // maximum number of firings; -1: no limit
	Delay  time.Duration // time from the match to the firing; 0: the message's goroutine fires the trigger at once
	Filter match.Filter
	// Request selects responses by the body of their request; nil: any. A response never matches if its request arrived before the trigger
	// was added.
	Request *match.Program
	Nth     uint64 // fire from the n-th match on; 0: 1
	Per     string // a field of the body: count matches for each of its values, and fire once for each; "": count all together
}

// Validate reports the first field whose value is not allowed.
func (r *Rule) Validate() error {
	switch {
	case r.Phase != Before && r.Phase != After:
		return fmt.Errorf("phase %q: must be %q or %q", r.Phase, Before, After)
	case r.Times < -1:
		return fmt.Errorf("times %d: must be at least 1, or -1 for no limit", r.Times)
	case r.Request != nil && r.Filter.Kind != wire.Response:
		return errors.New(`request: only with kind "response"; for a request, use match`)
	}
	return nil
}
