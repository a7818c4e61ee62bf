package driver

import (
	"crypto/tls"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/certs"
	"whitewater/pkg/harness/load"
)

// newCertificates returns the files of a server and the settings of its client. The certificates do not name the server's address.
func newCertificates(t *testing.T) (certs.Files, *TLS) {
	t.Helper()
	dir := t.TempDir()
	if err := certs.Create(certs.Set{Dir: dir, Nodes: []string{"server", "client"}, Hosts: []string{"store"}, Lifetime: time.Hour}); err != nil {
		t.Fatal(err)
	}
	client := certs.FilesOf(dir, "client")
	return certs.FilesOf(dir, "server"), &TLS{CA: client.CA, Cert: client.Cert, Key: client.Key}
}

// testTLS checks that a driver is served with the right settings, and with no others.
func testTLS(t *testing.T, s Spec, url string) {
	t.Helper()
	try := func(settings TLS) load.Reply {
		s.TLS = &settings
		d, err := New(t.Context(), s, nil)
		if err != nil {
			t.Fatal(err)
		}
		return newClient(t, d, url).try(&load.Operation{Kind: load.Append, Key: "k", Input: "v;"})
	}
	right := *s.TLS
	_, foreign := newCertificates(t)
	for _, name := range []string{"", "store"} {
		if reply := try(TLS{right.CA, right.Cert, right.Key, name}); reply.Outcome != load.OK {
			t.Errorf("server_name %q: %+v", name, reply)
		}
	}
	for _, wrong := range []TLS{{foreign.CA, right.Cert, right.Key, ""}, {right.CA, right.Cert, right.Key, "other"}} {
		if reply := try(wrong); reply.Outcome != load.Refused || !strings.Contains(reply.Err, "client.tls") {
			t.Errorf("%+v: %+v", wrong, reply)
		}
	}
	if reply := try(TLS{CA: right.CA}); reply.Outcome == load.OK {
		t.Error("the server demands no certificate")
	}
}

func TestTLS_Redis(t *testing.T) {
	t.Parallel()
	server, client := newCertificates(t)
	address, _ := startServer(t, "Ready to accept connections", "redis-server", "redis-server", func(port string) []string {
		return []string{
			"--bind", "127.0.0.1", "--port", "0", "--tls-port", port, "--save", "", "--dir", t.TempDir(),
			"--tls-cert-file", server.Cert, "--tls-key-file", server.Key, "--tls-ca-cert-file", server.CA,
		}
	})
	testTLS(t, Spec{Driver: nameRedis, TLS: client}, "rediss://"+address)
}

func TestTLS_NATS(t *testing.T) {
	t.Parallel()
	server, client := newCertificates(t)
	url, _ := startNATS(t, "-js", "-sd", t.TempDir(), "--tlsverify", "--tlscert", server.Cert, "--tlskey", server.Key, "--tlscacert", server.CA)
	testTLS(t, Spec{Driver: nameNATS, TLS: client}, url)
}

func TestTLS_HTTP(t *testing.T) {
	files, client := newCertificates(t)
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	trust, err := certs.Trust(files.CA)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}, ClientCAs: trust.RootCAs, ClientAuth: tls.RequireAndVerifyClientCert}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	testTLS(t, Spec{Driver: nameHTTP, Requests: raftnodeRequests(), TLS: client}, server.URL)
}
