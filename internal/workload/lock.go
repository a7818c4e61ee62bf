package workload

import (
	"slices"
	"strconv"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

const (
	leaseMilliseconds = "2000"
	abandonOneIn      = 50 // so that leases run out, and locks are held when a fault comes
)

func fencedLock() Workload {
	return Workload{
		Name:       "lock",
		Words:      "acquire and release locks that have leases and fencing tokens",
		Operations: []Operation{{Kind: load.Acquire, Weight: 1, BySwap: true}, {Kind: load.Release, Weight: 1, BySwap: true}},
		Clients: func(load.Options) load.Workload {
			return load.Workload{Generator: func(c load.Client) load.Generator { return &locker{client: c} }}
		},
		Promises: check.LeasePromises(),
	}
}

func isAboutLeases(promise string) bool { return slices.Contains(check.LeasePromises(), promise) }

// locker tries to acquire a lock, and releases it in its next turn.
type locker struct {
	client     load.Client
	key, token string // what it holds
}

func (l *locker) Next(load.Turn) load.Operation {
	if l.token != "" && l.client.Rand.IntN(abandonOneIn) > 0 {
		return load.Operation{Kind: load.Release, Key: l.key, Input: l.token}
	}
	return load.Operation{Kind: load.Acquire, Key: "lock" + strconv.Itoa(l.client.Rand.IntN(l.client.Options.Keys)), Input: leaseMilliseconds}
}

func (l *locker) Learn(op load.Operation) {
	if l.token = ""; op.Kind == load.Acquire && op.Outcome == load.OK {
		l.key, l.token = op.Key, op.Output
	}
}
