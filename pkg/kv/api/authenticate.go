package api

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/wire"
)

// authenticate is the method that a connection calls first if the node has a token.
const authenticate = Service + ".Authenticate"

// ErrUnauthorized means that the token is missing or wrong.
var ErrUnauthorized = errors.New("missing or wrong token")

// handshake limits the time and memory that a client can use before it has authenticated.
var handshake = struct {
	time   time.Duration
	limits wire.Limits
}{5 * time.Second, wire.Limits{MaxFrameBytes: 4 << 10, MaxValues: 32}}

// Admit returns a function for wire.ServerOptions.Authenticate. That function accepts a connection only if its first call is Authenticate
// with the right token. If token is empty, Admit returns nil, so every connection is accepted.
func Admit(token bearer.Token) func(context.Context, net.Conn) (net.Conn, string, error) {
	if token == "" {
		return nil
	}
	return func(ctx context.Context, conn net.Conn) (net.Conn, string, error) {
		defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
		scanner := wire.NewScanner(conn, handshake.limits)
		var request wire.Frame
		err := within(conn, func() (err error) {
			if request, err = scanner.Next(); err != nil {
				return err
			}
			if !shows(request, token) {
				text := fmt.Sprintf("unauthorized: %v: call %s with the field Token first", ErrUnauthorized, authenticate)
				_, _ = conn.Write(wire.AppendErrorResponse(nil, request.ID, text)) // if this fails, the client has gone
				return ErrUnauthorized
			}
			_, err = conn.Write(wire.AppendEmptyResponse(nil, request.ID))
			return err
		})
		return wire.Unread(conn, scanner.Partial()), "", err
	}
}

// shows reports whether a request authenticates with the token.
func shows(request wire.Frame, token bearer.Token) bool {
	if request.Kind != wire.Request || request.Method != authenticate {
		return false
	}
	value, _ := wire.Field(request.Body, "Token")
	given, _ := wire.String(value)
	return token.Equals(given)
}

// Introduce sends the token to a node as the first call of a new connection. It does nothing if token is empty. It returns ErrUnauthorized
// if the node rejects the token.
func Introduce(conn net.Conn, token bearer.Token) error {
	if token == "" {
		return nil
	}
	argument, err := wire.AppendJSON(nil, fmt.Appendf(nil, "{%q: %q}", "Token", token))
	if err != nil {
		return err
	}
	return within(conn, func() error {
		if _, err := conn.Write(wire.AppendRequest(nil, 0, authenticate, argument)); err != nil {
			return err
		}
		response, err := wire.NewScanner(conn, handshake.limits).Next()
		if err == nil && response.Failed() {
			err = ErrUnauthorized
		}
		return err
	})
}

// within calls do() with the handshake's deadline set on conn, and clears the deadline if the call succeeds.
func within(conn net.Conn, do func() error) error {
	if err := conn.SetDeadline(time.Now().Add(handshake.time)); err != nil {
		return err
	}
	if err := do(); err != nil {
		return fmt.Errorf("authenticate: %w", err)
	}
	return conn.SetDeadline(time.Time{})
}
