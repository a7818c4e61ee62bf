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
	return admit(token.Equals)
}

// AdmitAny is like Admit, and accepts each token of a file. Once a token has left the file, its connections end with their next call.
// If tokens is nil, AdmitAny returns nil.
func AdmitAny(tokens *bearer.File) func(context.Context, net.Conn) (net.Conn, string, error) {
	if tokens == nil {
		return nil
	}
	return admit(tokens.Accepts)
}

func admit(accepts func(token string) bool) func(context.Context, net.Conn) (net.Conn, string, error) {
	return func(ctx context.Context, conn net.Conn) (net.Conn, string, error) {
		defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
		scanner := wire.NewScanner(conn, handshake.limits)
		var token string
		err := within(conn, func() error {
			request, err := scanner.Next()
			if err != nil {
				return err
			}
			if token = tokenOf(request); !accepts(token) {
				text := fmt.Sprintf("unauthorized: %v: call %s with the field Token first", ErrUnauthorized, authenticate)
				_, _ = conn.Write(wire.AppendErrorResponse(nil, request.ID, text)) // if this fails, the client has gone
				return ErrUnauthorized
			}
			_, err = conn.Write(wire.AppendEmptyResponse(nil, request.ID))
			return err
		})
		return admitted{wire.Unread(conn, scanner.Partial()), token, accepts}, "", err
	}
}

// tokenOf returns the token of an Authenticate request, and "" for any other frame.
func tokenOf(request wire.Frame) string {
	if request.Kind != wire.Request || request.Method != authenticate {
		return ""
	}
	value, _ := wire.Field(request.Body, "Token")
	given, _ := wire.String(value)
	return given
}

// admitted is a connection that can be read only while its token is accepted.
type admitted struct {
	net.Conn
	token   string
	accepts func(token string) bool
}

func (a admitted) Read(p []byte) (int, error) {
	n, err := a.Conn.Read(p)
	if n > 0 && !a.accepts(a.token) {
		return 0, ErrUnauthorized
	}
	return n, err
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
