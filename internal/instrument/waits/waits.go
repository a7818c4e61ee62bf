package waits

import (
	"math"
	"time"
)

// Forever is the length of a wait without a time limit.
const Forever = time.Duration(math.MaxInt64)

// Wait is what one thread does. The zero value is a thread that runs, or about which nothing is known.
type Wait struct {
	// Limit is the time until its deadline. For a call with a relative limit it is that whole limit, because /proc does not show when the
	// call began.
	Limit time.Duration
	// Sleeps means that it waits for nothing but the time.
	Sleeps bool
}
