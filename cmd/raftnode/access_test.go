package main

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
)

const secret bearer.Token = "kept-in-a-file-of-its-own"

// secureCluster is a cluster whose nodes use TLS and require the token.
type secureCluster struct {
	*cluster
	files  func(id string) certs.Files
	client *http.Client // trusts the cluster's authority, and follows no redirects
}

func newSecureCluster(t *testing.T) *secureCluster {
	c := &secureCluster{cluster: emptyCluster(t)}
	c.files = func(id string) certs.Files { return certs.FilesOf(filepath.Join(c.dir, "certs"), id) }
	c.create("certs", "n1", "n2", "n3")
	if err := os.WriteFile(filepath.Join(c.dir, "token"), []byte(secret), 0o600); err != nil {
		t.Fatal(err)
	}
	authority, err := os.ReadFile(c.files("n1").CA)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(authority)
	c.client = &http.Client{
		Timeout:       startTimeout,
		Transport:     &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: pool}},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	for _, id := range []string{"n1", "n2", "n3"} {
		c.relays[id] = newRelay(t)
	}
	for id := range c.relays {
		c.startWith(id, c.files(id))
	}
	return c
}

// create makes certificates in a folder of the cluster.
func (c *secureCluster) create(folder string, ids ...string) {
	c.t.Helper()
	set := certs.Set{Dir: filepath.Join(c.dir, folder), Nodes: ids, Hosts: []string{"127.0.0.1"}, Lifetime: day}
	if err := certs.Create(set); err != nil {
		c.t.Fatal(err)
	}
}

func (c *secureCluster) startWith(id string, f certs.Files) {
	c.t.Helper()
	c.run(id, "--peers", c.peers(), "--tls-cert", f.Cert, "--tls-key", f.Key, "--tls-ca", f.CA, "--token-file", "token")
	c.nodes[id].http = strings.Replace(c.nodes[id].http, "http:", "https:", 1)
}

// ask sends a request with a token to a node.
func (c *secureCluster) ask(id, method, path string, token bearer.Token) (status int, location string) {
	c.t.Helper()
	r, err := http.NewRequestWithContext(c.t.Context(), method, c.nodes[id].http+path, strings.NewReader("v"))
	if err != nil {
		c.t.Fatal(err)
	}
	token.Authorize(r)
	resp, err := c.client.Do(r)
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	return resp.StatusCode, resp.Header.Get("Location")
}

func (c *secureCluster) awaitReady(id string) {
	c.t.Helper()
	c.until(id+" to be ready", func() bool {
		status, _ := c.ask(id, "GET", "/readyz", secret)
		return status == http.StatusOK
	})
}

// awaitLog waits until a node has logged text.
func (c *secureCluster) awaitLog(id, text string) {
	c.t.Helper()
	c.until("the log of "+id+" to say "+text, func() bool {
		log, err := os.ReadFile(c.nodes[id].stderr)
		return err == nil && strings.Contains(string(log), text)
	})
}

func TestSecureCluster(t *testing.T) {
	c := newSecureCluster(t)
	// The leader may change while the nodes switch from the relays to each other's addresses.
	c.until("one node to accept a write and two to redirect it", func() bool {
		accepted, redirects := 0, 0
		for id := range c.nodes {
			c.awaitReady(id)
			switch status, location := c.ask(id, "PUT", "/v1/kv/k", secret); {
			case status == http.StatusOK:
				accepted++
			case status == http.StatusTemporaryRedirect && strings.HasPrefix(location, "https://127.0.0.1:"):
				redirects++
			case status != http.StatusServiceUnavailable && status != http.StatusGatewayTimeout:
				t.Fatalf("%s: write: %d %s", id, status, location)
			}
		}
		return accepted == 1 && redirects == 2
	})
	for id := range c.nodes {
		if status, _ := c.ask(id, "PUT", "/v1/kv/k?token="+string(secret), ""); status != http.StatusUnauthorized {
			t.Errorf("%s: write with the token in the URL: %d", id, status)
		}
	}
	t.Run("plain HTTP", func(t *testing.T) { c.usePlainHTTP(t) })
	t.Run("curl", func(t *testing.T) { c.useCurl(t) })

	old := c.served("n1")
	c.create("certs", "n1")
	c.until("n1 to use its new certificate", func() bool { return c.served("n1") != old })
	c.awaitReady("n1")

	if _, err := c.nodes["n3"].stop(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	c.create("other", "n3")
	c.startWith("n3", certs.FilesOf(filepath.Join(c.dir, "other"), "n3"))
	c.awaitLog("n3", "which is not in "+filepath.Join(c.dir, "other", "ca.crt"))
	c.awaitReady("n1") // the others go on
}

// served returns the serial number of the certificate that a node shows to clients.
func (c *secureCluster) served(id string) string {
	c.t.Helper()
	conn, err := tls.Dial("tcp", strings.TrimPrefix(c.nodes[id].http, "https://"), &tls.Config{InsecureSkipVerify: true})
	if err != nil {
		c.t.Fatal(err)
	}
	defer conn.Close()
	return conn.ConnectionState().PeerCertificates[0].SerialNumber.String()
}

// usePlainHTTP checks that a client without TLS learns what to change, on both ports.
func (c *secureCluster) usePlainHTTP(t *testing.T) {
	n := c.nodes["n1"]
	address := strings.TrimPrefix(n.http, "https://")
	for _, to := range []string{address, n.rpc} {
		resp, err := c.client.Get("http://" + to + "/v1/status")
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(resp.Body)
		if err := errors.Join(err, resp.Body.Close()); err != nil || resp.StatusCode != http.StatusBadRequest || !strings.Contains(string(text), n.http) {
			t.Errorf("%s: %s %q, %v", to, resp.Status, text, err)
		}
	}
	if output, code := offline("get", "k", "--url", address); code != exitFailed || !strings.Contains(output, "--tls-ca") {
		t.Errorf("get without --tls-ca ended with %d: %s", code, output)
	}
}

// useCurl does what docs/raftnode/operations.md shows.
func (c *secureCluster) useCurl(t *testing.T) {
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("needs curl: ", err)
	}
	curl := func(id string, args ...string) string {
		args = append([]string{"-sS", "--max-time", "20", "--write-out", "%{http_code}", "--output", "/dev/null"}, args...)
		output, _ := exec.CommandContext(t.Context(), "curl", append(args, c.nodes[id].http+"/v1/kv/k")...).CombinedOutput() // fails if it does not trust the server
		return string(output)
	}
	trusting := []string{"--cacert", c.files("n1").CA, "-X", "PUT", "-d", "x", "-L"}
	allowed := append(trusting, "--location-trusted", "-H", "Authorization: Bearer "+string(secret))
	for id := range c.nodes {
		var got string
		until(t, "a leader for the write at "+id, func() bool {
			got = curl(id, allowed...)
			return got != "503" && got != "504"
		})
		if got != "200" {
			t.Errorf("%s: write with the token: %s", id, got)
		}
		if got := curl(id, trusting...); got != "401" {
			t.Errorf("%s: write without the token: %s", id, got)
		}
		if got := curl(id, allowed[2:]...); !strings.Contains(got, "certificate") {
			t.Errorf("%s: curl does not know the authority: %s", id, got)
		}
	}
}

// serveHeaders returns the address of a node's HTTP server that waits for a client's headers until the timeout.
func serveHeaders(t *testing.T, timeout time.Duration) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := newHTTPServer(http.NotFoundHandler(), 1<<10, slog.New(slog.DiscardHandler))
	if server.ReadHeaderTimeout <= 0 || server.ReadHeaderTimeout > 5*time.Second {
		t.Errorf("ReadHeaderTimeout is %v, want a limit of at most 5s", server.ReadHeaderTimeout)
	}
	server.ReadHeaderTimeout = timeout
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(l) }()
	t.Cleanup(func() {
		if err := errors.Join(server.Close(), <-ended); !errors.Is(err, http.ErrServerClosed) {
			t.Error(err)
		}
	})
	return l.Addr().String()
}

// A client cannot occupy a connection with headers that never end, nor the memory with large ones.
func TestHTTPServer_BoundsHeaders(t *testing.T) {
	dial := func(timeout time.Duration, request string) net.Conn {
		conn, err := net.Dial("tcp", serveHeaders(t, timeout))
		if err == nil {
			err = conn.SetDeadline(time.Now().Add(startTimeout))
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		_, _ = io.WriteString(conn, request) // fails if the server has had enough
		return conn
	}
	if _, err := io.Copy(io.Discard, dial(50*time.Millisecond, "GET / HTTP/1.1\r\nHost: x\r\n")); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the connection without an end of the headers is still open")
	}
	resp, err := http.ReadResponse(bufio.NewReader(dial(startTimeout, "GET / HTTP/1.1\r\nHost: x\r\nX: "+strings.Repeat("x", 32<<10)+"\r\n\r\n")), nil)
	if err != nil || resp.StatusCode != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("large headers: %v, %v", resp, err)
	}
}
