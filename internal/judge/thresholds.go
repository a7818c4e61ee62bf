package judge

import "time"

const (
	// Trouble explains a wait that ran out only if it took one part in troubleShare of it. Every time limit has more slack than that.
	troubleShare = 3
	// exitLag is how late the harness may notice an exit, or the last lines of a process.
	exitLag = int64(time.Second)
	// fileTimeTick is how much too early a printed line may be dated: the kernel stamps files with the time of its last tick.
	fileTimeTick = int64(10 * time.Millisecond)
	// A check must have seen each node for all but one part in blindShare of the run, and of each fault.
	blindShare = 2
	// shortestGap is the shortest time without an observation that counts. Samples are not taken much more often.
	shortestGap = time.Second
	// writeDelay is how long a node may take to write an event to its log.
	writeDelay = 100 * time.Millisecond
)
