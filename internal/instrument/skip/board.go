package skip

import (
	"math"
	"sync/atomic"
)

// Never is the deadline of what has none.
const Never = math.MaxInt64

const mostThreads = 1 << 13 // of a node

// Board is where one tracer posts the state of its node during a skip. Deadlines are CLOCK_MONOTONIC plus the offset.
type Board struct {
	Tracer Thread // gets the signal Wake when it has work; both are set before any skip
	Wake   int

	// Hides means that threads can begin timed waits which the tracer does not see. The skipper then sets Search before a jump, and the
	// tracer clears it once it has found them.
	Hides, Search atomic.Bool
	// Connects means that a program has begun a connection since the skipper last cleared this; Corks, that one has ever let TCP hold data back.
	Connects, Corks atomic.Bool

	version atomic.Int64 // odd while the tracer sleeps; only then is the rest complete
	next    atomic.Int64
	edition atomic.Int64 // of the list of threads
	count   atomic.Int64
	threads [mostThreads]Thread
}

// Thread is a thread that can hold a jump back.
type Thread struct {
	ID, Process int
	Halted      bool // a fault keeps it stopped
}

// Work says that the tracer has woken up.
func (b *Board) Work() { b.version.Store((b.version.Load() + 1) &^ 1) }

// Rest says that the tracer has nothing to do before this deadline.
func (b *Board) Rest(next int64) {
	b.next.Store(next)
	b.version.Or(1)
}

// List replaces the threads. Call it between Work and Rest.
func (b *Board) List(threads []Thread) {
	copy(b.threads[:], threads)
	b.count.Store(int64(len(threads)))
	b.edition.Add(1)
}
