package app

import (
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner/activity"
)

// Setting is what the parts of this package know of their run.
type Setting struct {
	Plan  *plan.Plan
	Stage *stage.Stage    // it gets its cluster later
	Doing *activity.Stack // gets what the user waits for; may be nil
}

// recovery returns how long the system may take to work again after the faults.
func (s Setting) recovery() time.Duration {
	return s.Plan.Expect.Recovery.Or(s.Stage.System.Patience())
}

// Requests are those between the machines of a run. A run without machines has none.
type Requests interface {
	// Follow shows each further request to a function, which must not block.
	Follow(func(request.Record))
	// OfClients returns the requests that the clients have sent since a moment, and for whose replies they still wait.
	OfClients(since int64) []request.Record
	// GivenUp returns the requests whose callers have closed their side of the connection at least so long ago.
	GivenUp(ago time.Duration) []request.Record
}
