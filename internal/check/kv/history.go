package kv

import (
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// ChangedKey reports whether the operation is an acknowledged write that changed its key.
func ChangedKey(op load.Operation) bool {
	if op.Outcome != load.OK {
		return false
	}
	switch op.Kind {
	case load.Put, load.Append:
		return true
	case load.CAS:
		return op.Swapped
	case load.Delete:
		return op.Found
	}
	return false
}

// HistoryByKey groups the history by key.
func HistoryByKey(r *check.Run) map[string][]load.Operation {
	keys := map[string][]load.Operation{}
	for _, op := range r.History {
		keys[op.Key] = append(keys[op.Key], op)
	}
	return keys
}

// Updates says how clients change a key.
type Updates int

// The ways to change a key.
const (
	MixedUpdates Updates = iota
	OnlyAppends
	NoAppends
)

// UpdatesOf says how the operations change their key.
func UpdatesOf(ops []load.Operation) Updates {
	appends, others := 0, 0
	for _, op := range ops {
		switch {
		case op.Kind == load.Append:
			appends++
		case op.Kind.Write():
			others++
		}
	}
	switch {
	case others == 0 && appends > 0:
		return OnlyAppends
	case appends == 0:
		return NoAppends
	}
	return MixedUpdates
}
