package kv

import "errors"

var (
	// ErrBadCommand is returned by Machine.Apply for a committed entry that this version cannot decode. The node must
	// stop, because it no longer knows the cluster's state.
	ErrBadCommand = errors.New("undecodable command")
	// ErrGap is returned by Machine.Apply for an entry that does not follow the last one, and by Machine.Restore for a
	// snapshot that is older than the state. Both are mistakes of the caller.
	ErrGap = errors.New("entry out of order")

	// errInFlight: the session's earlier write was still in flight when the request timed out.
	errInFlight = errors.New("an earlier write of this session is still in flight")
	// errLost: this node can no longer find out whether the entry is committed.
	errLost = errors.New("this node lost leadership before the write was committed: it may or may not take effect")
	// errCovered: a snapshot from the leader replaced the entry. The snapshot may or may not contain the write.
	errCovered = errors.New("a snapshot from another leader arrived before the write was committed: it may or may not take effect")
)
