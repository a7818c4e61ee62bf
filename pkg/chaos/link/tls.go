package link

import (
	"context"
	"log/slog"
	"slices"
)

// tlsHandshake is the first byte of a TLS connection, in both directions. No frame begins with it.
const tlsHandshake = 0x16

// tlsBegun ends a frameFlow whose sender uses TLS. A byteFlow takes over, starting with the bytes already received.
type tlsBegun struct{ received []byte }

func (*tlsBegun) Error() string { return "the connection carries TLS" }

// asTLS returns a *tlsBegun if the stream begins with a TLS handshake, and nil otherwise. A handshake from the upstream counts only if the
// client has sent one first.
func (f *frameFlow) asTLS() error {
	received := f.scanner.Partial()
	if f.begun || len(received) == 0 || received[0] != tlsHandshake || f.dir == downstream && !f.conn.encrypted.Load() {
		return nil
	}
	if f.dir == upstream {
		f.conn.encrypted.Store(true)
		level, message := slog.LevelInfo, "the connection carries TLS, so its bytes are forwarded as they are"
		if len(f.policy.Faults)+len(f.policy.Triggers) > 0 {
			level, message = slog.LevelWarn, "the connection carries TLS, so the link's message faults and triggers do not affect it"
		}
		f.conn.log().Log(context.Background(), level, message)
	}
	return &tlsBegun{slices.Clone(received)}
}

// Encrypted reports whether one of the open connections carries TLS, whose messages the proxy cannot see.
func (l *Link) Encrypted() bool {
	return slices.ContainsFunc(l.open(), func(c *conn) bool { return c.encrypted.Load() })
}
