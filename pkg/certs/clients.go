package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
)

// ForClients returns the TLS configuration of the port that serves clients. Clients need no certificate.
func (i *Identity) ForClients() *tls.Config {
	return &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &i.current.Load().certificate, nil },
	}
}

// Listen wraps plain in TLS, with the configuration of ForClients. A client that sends plain HTTP gets a 400 response. Use Listen instead of
// tls.NewListener if other code reads a connection before the http.Server does. The http.Server then cannot send that response.
func (i *Identity) Listen(plain net.Listener) net.Listener {
	return &clientListener{Listener: plain, identity: i, config: i.ForClients()}
}

type clientListener struct {
	net.Listener
	identity *Identity
	config   *tls.Config
}

// Accept implements net.Listener.
func (l *clientListener) Accept() (net.Conn, error) {
	plain, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &clientConn{tls.Server(plain, l.config), l.identity}, nil
}

type clientConn struct {
	*tls.Conn
	identity *Identity
}

// Read implements net.Conn. The first call makes the handshake.
func (c *clientConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err != nil {
		c.identity.answerHTTP(err)
	}
	return n, err
}

// answerHTTP sends the node's URL to a client whose handshake failed because it sent plain HTTP. For other errors it does nothing.
func (i *Identity) answerHTTP(err error) {
	noTLS, ok := errors.AsType[tls.RecordHeaderError](err)
	if !ok || noTLS.Conn == nil || noTLS.RecordHeader[0] < 'A' || noTLS.RecordHeader[0] > 'Z' {
		return
	}
	text := "this node needs HTTPS: clients connect to https://" + i.ClientAddress + "\n"
	// The write cannot block, because nothing else was sent. If it fails, the client has gone.
	_, _ = fmt.Fprintf(noTLS.Conn, "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n%s", len(text), text)
}

// Trust returns a client's TLS configuration. It accepts servers whose certificate was signed by an authority in the given PEM file.
func Trust(authorities string) (*tls.Config, error) {
	text, err := readFile(authorities)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM([]byte(text)) {
		return nil, fmt.Errorf("%s has no certificate: it must have those of the authorities, in PEM", authorities)
	}
	return &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: pool}, nil
}
