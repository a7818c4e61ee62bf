package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"syscall"
	"time"
)

const (
	handshakeTimeout = 5 * time.Second
	logInterval      = time.Minute
	maxLogged        = 1000 // maximum number of hosts in refusals.logged
)

// Dial connects to the node with the given id. It fails if the certificate at address belongs to a different node.
func (i *Identity) Dial(ctx context.Context, id, address string) (net.Conn, error) {
	plain, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	c := i.current.Load()
	secure := tls.Client(plain, &tls.Config{
		MinVersion: tls.VersionTLS13,
		// Send the certificate even if the server names other authorities. Then the server can log what is wrong.
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &c.certificate, nil },
		// The default check of crypto/tls compares host names. VerifyConnection replaces it, and compares the node's id.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			if err := i.verify(c, state.PeerCertificates, x509.ExtKeyUsageServerAuth); err != nil {
				return err
			}
			if name := state.PeerCertificates[0].Subject.CommonName; name != id {
				return fmt.Errorf("the node has the certificate of %q, not of %q: correct the address or the certificate", name, id)
			}
			return nil
		},
	})
	if err := secure.HandshakeContext(ctx); err != nil {
		_ = plain.Close() // nothing was sent
		return nil, i.reason(err)
	}
	return &conn{secure}, nil
}

// Accept makes the TLS handshake with a node that has connected. It returns the node's id.
func (i *Identity) Accept(ctx context.Context, plain net.Conn) (net.Conn, string, error) {
	ctx, cancel := context.WithTimeout(ctx, max(handshakeTimeout, i.HandshakeTimeout))
	defer cancel()
	c := i.current.Load()
	secure := tls.Server(plain, &tls.Config{
		MinVersion:             tls.VersionTLS13,
		Certificates:           []tls.Certificate{c.certificate},
		ClientCAs:              c.authorities,
		ClientAuth:             tls.RequireAndVerifyClientCert,
		SessionTicketsDisabled: true, // so that each connection is checked against the current files
	})
	id, err := handshake(ctx, secure)
	if err != nil {
		i.answerHTTP(err)
		err = i.reason(err)
		if host, _, splitErr := net.SplitHostPort(plain.RemoteAddr().String()); splitErr == nil && ctx.Err() == nil && !gone(err) {
			i.logRefused(host, err)
		}
		return nil, "", err
	}
	return &conn{secure}, id, nil
}

// handshake returns the common name of the client's certificate.
func handshake(ctx context.Context, server *tls.Conn) (string, error) {
	if err := server.HandshakeContext(ctx); err != nil {
		return "", err
	}
	name := server.ConnectionState().PeerCertificates[0].Subject.CommonName
	if name == "" {
		return "", errors.New("the certificate has no common name: it must be the node's id")
	}
	return name, nil
}

// gone reports whether the other side has closed the connection, as port scanners and health checks do.
func gone(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) }

// reason returns an error that says why a handshake failed, and what to do.
func (i *Identity) reason(err error) error {
	noTLS, isNoTLS := errors.AsType[tls.RecordHeaderError](err)
	rejected, isRejected := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case isNoTLS:
		return fmt.Errorf("the other side does not use TLS, its first bytes are %q: give TLS files to every node, and use the HTTP port for clients", noTLS.RecordHeader[:])
	case isRejected && len(rejected.UnverifiedCertificates) > 0:
		return i.explain(rejected.UnverifiedCertificates[0], rejected.Err)
	case gone(err):
		return fmt.Errorf("the other side closed the connection during the TLS handshake, perhaps because it does not use TLS: %w", err)
	}
	return err
}

// conn is an encrypted connection between nodes.
type conn struct{ *tls.Conn }

// Read implements net.Conn. In TLS 1.3, the dialling node learns only on its first read that its certificate was refused.
func (c *conn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if alert, ok := errors.AsType[*net.OpError](err); ok && alert.Op == "remote error" {
		err = fmt.Errorf("the other node refused the certificate, and its log says why: %w", err)
	}
	return n, err
}

// Close implements net.Conn. It skips TLS's close_notify message, because sending it could block. The peer can detect a truncated frame
// without that message.
func (c *conn) Close() error { return c.NetConn().Close() }

// refusals records, for each client host, when a refused connection was last logged.
type refusals struct {
	mu     sync.Mutex // guards logged
	logged map[string]time.Time
}

// logRefused logs why a connection was refused, at most once a minute for each host. A refused node retries ten times a second.
func (i *Identity) logRefused(host string, err error) {
	r := &i.refusals
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	if now.Sub(r.logged[host]) < logInterval {
		return
	}
	if r.logged == nil || len(r.logged) >= maxLogged {
		r.logged = map[string]time.Time{}
	}
	r.logged[host] = now
	i.log.Warn("TLS connection refused", "host", host, "err", err, "clients_connect_to", i.ClientAddress)
}
