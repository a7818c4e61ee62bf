package check

// The promises about single keys, as a system file names them.
const (
	PromiseLinearizable   = "linearizable"
	PromiseSequential     = "sequential"
	PromiseReadYourWrites = "read-your-writes"
	PromiseMonotonicReads = "monotonic-reads"
	PromiseEventual       = "eventual"
)

// The promises of a queue. The first always holds.
const (
	PromiseAtLeastOnce = "at-least-once"
	PromiseExactlyOnce = "exactly-once"
	PromiseOrdered     = "ordered"
)

// What a system can promise about the clock that ends its leases. With neither, a lease that a jump ends early is only noted.
const (
	PromiseMonotonicLeases = "monotonic-leases"  // a lease lasts although the wall clock jumps
	PromiseWallClockLeases = "wall-clock-leases" // a jump may end it
)

// The promises that make the checks of doubled and lost writes fail.
const (
	PromiseNoDoubledWrites = "no-doubled-writes"
	PromiseNoLostWrites    = "no-lost-writes"
)

// LeasePromises returns the promises about leases.
func LeasePromises() []string { return []string{PromiseMonotonicLeases, PromiseWallClockLeases} }

// WritePromises returns the promises about the writes of test commands.
func WritePromises() []string { return []string{PromiseNoDoubledWrites, PromiseNoLostWrites} }

// IsolationPromises returns the promises about transactions. Package txn defines a model for each.
func IsolationPromises() []string {
	return []string{
		"read-uncommitted", "read-committed", "snapshot-isolation", "repeatable-read", "serializable",
		"strong-session-read-uncommitted", "strong-session-read-committed", "strong-session-snapshot-isolation", "strong-session-serializable",
		"strong-read-uncommitted", "strong-read-committed", "strong-snapshot-isolation", "strict-serializable", "strong-serializable",
	}
}
