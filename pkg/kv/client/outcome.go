package client

import (
	"errors"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// withoutEffect reports whether the error of an RPC proves that the node has not executed it. Any error that is not listed here leaves the
// outcome unknown.
func withoutEffect(err error) bool {
	if _, held := errors.AsType[heldBack](err); held {
		return true
	}
	if errors.Is(err, wire.ErrConnectionClosed) { // it also wraps its cause, which may come from another call
		return false
	}
	if _, answered := errors.AsType[*wire.Error](err); answered { // other codes can be about the reply of a method that has run
		return errors.Is(err, wire.ErrUnknownMethod) || errors.Is(err, wire.ErrMalformed)
	}
	return errors.Is(err, wire.ErrUnreachable) || errors.Is(err, wire.ErrOverloaded) || errors.Is(err, wire.ErrClientClosed) || unsendable(err)
}

// permanent reports whether the same RPC would fail again.
func permanent(err error) bool {
	_, answered := errors.AsType[*wire.Error](err)
	return answered || unsendable(err) && !errors.Is(err, wire.ErrConnectionClosed)
}

func unsendable(err error) bool {
	return errors.Is(err, wire.ErrFrameTooLarge) || errors.Is(err, wire.ErrUnencodable)
}

// unauthorized reports whether the node has refused the connection, and with it the RPC, because of the token.
func unauthorized(err error) bool {
	if unreachable, ok := errors.AsType[*wire.UnreachableError](err); ok {
		return errors.Is(unreachable.Cause, api.ErrUnauthorized)
	}
	answer, ok := errors.AsType[*wire.Error](err)
	return ok && answer.Code == "unauthorized"
}
