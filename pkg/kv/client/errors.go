package client

import (
	"errors"

	"whitewater/pkg/kv/api"
)

var (
	// ErrNotFound means that the key does not exist.
	ErrNotFound = errors.New("the key does not exist")
	// ErrConflict means that the key does not have the required revision. Error.Revision is its current revision.
	ErrConflict = errors.New("the key has another revision")
	// ErrSessionExpired means that the session does not exist any more. Create a new one. If an earlier try of the write may have
	// taken effect, the error also wraps ErrOutcomeUnknown.
	ErrSessionExpired = errors.New("the session has expired")
	// ErrOutcomeUnknown means that the write may have taken effect, or may still do so. After an error that does not wrap it, the write has
	// no effect, now or later.
	ErrOutcomeUnknown = errors.New("the write may or may not have taken effect")
)

// Error is a node's refusal of a call. A key or value above the node's limits gets the Code too_large, and a large one is not even sent.
type Error struct {
	Code     string // as in the HTTP API
	Message  string
	Revision uint64 // the key's current revision, if Code is precondition_failed
	err      error  // one of the errors above, or nil
}

func (e *Error) Error() string { return e.Code + ": " + e.Message }

// Unwrap returns one of the package's errors, or nil.
func (e *Error) Unwrap() error { return e.err }

func refusal(reply *api.Reply) *Error {
	known := map[string]error{"not_found": ErrNotFound, "precondition_failed": ErrConflict, "session_expired": ErrSessionExpired}
	return &Error{reply.Error, reply.Message, reply.Revision, known[reply.Error]}
}
