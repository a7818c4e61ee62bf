package wire

import (
	"errors"
	"fmt"
)

var (
	// ErrFrameTooLarge means that a frame exceeds the Limits. A Scanner returns it for a received frame, Client.Call
	// for a request or its response. Send or request less at a time.
	ErrFrameTooLarge = errors.New("frame too large")
	// ErrMalformed means that received bytes are not MessagePack-RPC, or do not fit the expected type. The connection
	// is closed.
	ErrMalformed = errors.New("malformed frame")
	// ErrUnencodable means that MessagePack cannot represent the arguments of a call, or the reply of the called
	// method. The connection stays open.
	ErrUnencodable = errors.New("value cannot be encoded")
	// ErrUnknownMethod means that the server has no such method.
	ErrUnknownMethod = errors.New("unknown method")
	// ErrRemote means that the method failed with an error that is not in the server's Codes.
	ErrRemote = errors.New("remote error")
	// ErrUnreachable means that the peer could not be dialled, or that the Client still waits before it dials again.
	// Nothing was sent. The caller may retry at once, because the Client limits its dials.
	ErrUnreachable = errors.New("peer unreachable")
	// ErrConnectionClosed means that the connection ended before the response arrived. The call may have taken effect.
	ErrConnectionClosed = errors.New("connection closed")
	// ErrOverloaded means that ClientOptions.MaxPending calls are in flight.
	ErrOverloaded = errors.New("too many calls in flight")
	// ErrClientClosed means that Client.Close was called.
	ErrClientClosed = errors.New("client closed")
	// ErrServerClosed is returned by Server.Serve after Server.Close.
	ErrServerClosed = errors.New("server closed")
)

// errHTTP is a malformed frame that looks like an HTTP request.
var errHTTP = fmt.Errorf("%w", ErrMalformed)

// errTLS is a malformed frame that looks like a TLS handshake.
var errTLS = fmt.Errorf("%w", ErrMalformed)

// FrameError says why and where a frame was rejected.
type FrameError struct {
	Offset int64 // in bytes from the frame's first byte
	Reason string
	Err    error // ErrFrameTooLarge or ErrMalformed
}

func (e *FrameError) Error() string {
	return fmt.Sprintf("%v: at byte %d: %s", e.Err, e.Offset, e.Reason)
}

// Unwrap returns Err.
func (e *FrameError) Unwrap() error { return e.Err }

func malformed(offset int, reason string) *FrameError {
	return &FrameError{Offset: int64(offset), Reason: reason, Err: ErrMalformed}
}

// UnreachableError is an ErrUnreachable with its cause. It does not wrap the cause: otherwise the timeout of a dial would look like the
// timeout of the call.
type UnreachableError struct{ Cause error }

func (e *UnreachableError) Error() string { return fmt.Sprintf("%v: %v", ErrUnreachable, e.Cause) }

// Unwrap returns ErrUnreachable.
func (e *UnreachableError) Unwrap() error { return ErrUnreachable }
