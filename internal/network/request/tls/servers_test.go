package tls_test

import (
	"bufio"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request/parsertest"
)

const requestSize, replySize = 5000, 700

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// certificate is good for a server and for a client.
func certificate(t *testing.T) tls.Certificate {
	public, private, err := ed25519.GenerateKey(nil)
	must(t, err)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "pay"}, NotAfter: time.Now().Add(time.Hour)}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	must(t, err)
	return tls.Certificate{Certificate: [][]byte{signed}, PrivateKey: private}
}

// tap shows a client's bytes to a wire. It shows those of the server only when the client reads, so tickets come after the request.
type tap struct {
	net.Conn
	wire       *parsertest.Wire
	received   int
	lastMoment int // how many bytes had been received then
}

func (c *tap) Write(data []byte) (int, error) {
	c.wire.Send(client, string(data))
	return c.Conn.Write(data)
}

func (c *tap) Read(into []byte) (int, error) {
	n, err := c.Conn.Read(into)
	for i := range n {
		c.received++
		if len(c.wire.Send(server, string(into[i:i+1]))) > 0 {
			c.lastMoment = c.received
		}
	}
	return n, err
}

// ask checks that the moment of the reply lies in the record of the reply.
func ask(t *testing.T, address string, config *tls.Config) {
	t.Helper()
	const mostOverhead = 24
	plain, err := net.Dial("tcp", address)
	must(t, err)
	c := &tap{Conn: plain, wire: parsertest.NewNetwork().Dial()}
	conn := tls.Client(c, config)
	defer conn.Close()
	_, err = conn.Write(make([]byte, requestSize))
	must(t, err)
	_, err = io.ReadFull(conn, make([]byte, replySize))
	must(t, err)
	if rest := c.received - c.lastMoment; rest > replySize+mostOverhead {
		t.Errorf("the last moment came %d bytes before the end of the reply (resumed: %v)", rest, conn.ConnectionState().DidResume)
	}
}

// askInAllWays asks twice in each way, so that a client with a cache resumes its session.
func askInAllWays(t *testing.T, address string, own tls.Certificate) {
	for name, config := range map[string]*tls.Config{
		"plain":       {},
		"cache":       {ClientSessionCache: tls.NewLRUClientSessionCache(1)},
		"certificate": {ClientSessionCache: tls.NewLRUClientSessionCache(1), Certificates: []tls.Certificate{own}},
		"1.2":         {ClientSessionCache: tls.NewLRUClientSessionCache(1), MaxVersion: tls.VersionTLS12},
	} {
		config.InsecureSkipVerify = true
		config.DynamicRecordSizingDisabled = true
		t.Run(name, func(t *testing.T) {
			ask(t, address, config)
			ask(t, address, config)
		})
	}
}

func TestServers_Go(t *testing.T) {
	own := certificate(t)
	for _, auth := range []tls.ClientAuthType{tls.NoClientCert, tls.RequestClientCert} {
		listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{own}, ClientAuth: auth})
		must(t, err)
		go serve(listener)
		t.Run(auth.String(), func(t *testing.T) { askInAllWays(t, listener.Addr().String(), own) })
		must(t, listener.Close())
	}
}

func serve(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		_, _ = io.ReadFull(conn, make([]byte, requestSize))
		_, _ = conn.Write(make([]byte, replySize))
		_, _ = io.Copy(io.Discard, conn)
		_ = conn.Close()
	}
}

const pythonServer = `
import socket, ssl, sys
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(sys.argv[1])
context.load_verify_locations(sys.argv[1])
context.verify_mode = ssl.CERT_OPTIONAL
listener = socket.create_server(("127.0.0.1", 0))
print(listener.getsockname()[1], flush=True)
while True:
    with context.wrap_socket(listener.accept()[0], server_side=True) as conn:
        conn.recv(%d)
        conn.sendall(bytes(%d))
        conn.recv(1)
`

func TestServers_OpenSSL(t *testing.T) {
	drivertest.Needs(t, "python3", "apt-get install python3")
	own := certificate(t)
	key, err := x509.MarshalPKCS8PrivateKey(own.PrivateKey)
	must(t, err)
	both := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	both = append(both, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: own.Certificate[0]})...)
	file := filepath.Join(t.TempDir(), "both.pem")
	must(t, os.WriteFile(file, both, 0o600))

	python := exec.CommandContext(t.Context(), "python3", "-c", fmt.Sprintf(pythonServer, requestSize, replySize), file)
	python.Stderr = os.Stderr
	output, err := python.StdoutPipe()
	must(t, err)
	must(t, python.Start())
	t.Cleanup(func() { _ = python.Wait() })
	port, err := bufio.NewReader(output).ReadString('\n')
	must(t, err)
	askInAllWays(t, "127.0.0.1:"+strings.TrimSpace(port), own)
}
