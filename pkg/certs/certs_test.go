package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

const patience = 20 * time.Second

// create makes certificates in dir that are valid for lifetime.
func create(t *testing.T, dir string, lifetime time.Duration, nodes ...string) {
	t.Helper()
	if err := Create(Set{Dir: dir, Nodes: nodes, Hosts: []string{"localhost"}, Lifetime: lifetime}); err != nil {
		t.Fatal(err)
	}
}

// text is a log.
type text struct {
	mu sync.Mutex
	b  strings.Builder
}

func (l *text) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *text) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// open loads the identity of a node with a log.
func open(t *testing.T, dir, id string) (*Identity, *text) {
	t.Helper()
	log := &text{}
	i, err := Load(FilesOf(dir, id), id, slog.New(slog.NewTextHandler(log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	return i, log
}

// pair loads the certificate of a node, whether it is valid or not.
func pair(t *testing.T, dir, id string) tls.Certificate {
	t.Helper()
	files := FilesOf(dir, id)
	c, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// accepted is what Accept has returned.
type accepted struct {
	conn net.Conn
	id   string
	err  error
}

// listen accepts connections as i.
func listen(t *testing.T, i *Identity) (address string, results chan accepted) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	results = make(chan accepted, 10)
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			plain, err := l.Accept()
			if err != nil {
				return
			}
			wg.Go(func() {
				conn, id, err := i.Accept(context.Background(), plain)
				if err != nil {
					_ = plain.Close()
				}
				results <- accepted{conn, id, err}
			})
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		wg.Wait()
		close(results)
		for r := range results {
			if r.conn != nil {
				_ = r.conn.Close()
			}
		}
	})
	return l.Addr().String(), results
}

func next(t *testing.T, results chan accepted) accepted {
	t.Helper()
	select {
	case r := <-results:
		return r
	case <-time.After(patience):
		t.Fatal("no connection was accepted or refused")
		return accepted{}
	}
}

func TestIdentity_ConnectsNodes(t *testing.T) {
	dir := t.TempDir()
	create(t, dir, time.Hour, "n1", "n2")
	n1, _ := open(t, dir, "n1")
	n2, _ := open(t, dir, "n2")
	address, results := listen(t, n2)
	conn, err := n1.Dial(t.Context(), "n2", address)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	other := next(t, results)
	if other.err != nil || other.id != "n1" {
		t.Fatalf("accepted %q, %v; want n1", other.id, other.err)
	}
	defer other.conn.Close()
	if _, err := io.WriteString(conn, "hello"); err != nil {
		t.Fatal(err)
	}
	got := make([]byte, 5)
	if _, err := io.ReadFull(other.conn, got); err != nil || string(got) != "hello" {
		t.Errorf("received %q, %v", got, err)
	}
}

// TestAccept_Refuses: a node lets nobody in without a valid certificate of the cluster, and logs why.
func TestAccept_Refuses(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	create(t, dir, time.Hour, "n1", "n2")
	create(t, dir, -time.Minute, "n3")
	create(t, other, time.Hour, "n1")
	n1 := pair(t, dir, "n1")
	create(t, dir, time.Hour, "")
	forged := FilesOf(other, "forged")
	if err := write(forged, &x509.Certificate{Subject: pkix.Name{CommonName: "n3"}, NotAfter: time.Now().Add(time.Hour)}, &n1); err != nil {
		t.Fatal(err)
	}
	signedByNode := pair(t, other, "forged")
	signedByNode.Certificate = append(signedByNode.Certificate, n1.Certificate...)

	for name, test := range map[string]struct {
		certificates []tls.Certificate
		log          string
	}{
		"no certificate":                       {nil, "client didn't provide a certificate"},
		"a certificate of another cluster":     {[]tls.Certificate{pair(t, other, "n1")}, `the certificate of \"n1\" was signed by \"whitewater `},
		"an expired certificate":               {[]tls.Certificate{pair(t, dir, "n3")}, `the certificate of \"n3\" expired on `},
		"a certificate without a name":         {[]tls.Certificate{pair(t, dir, "")}, "the certificate has no common name"},
		"a certificate that a node has signed": {[]tls.Certificate{signedByNode}, `the certificate of \"n3\"`},
	} {
		t.Run(name, func(t *testing.T) {
			server, log := open(t, dir, "n2")
			address, results := listen(t, server)
			conn, err := tls.Dial("tcp", address, &tls.Config{
				InsecureSkipVerify: true,
				GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
					if len(test.certificates) == 0 {
						return &tls.Certificate{}, nil
					}
					return &test.certificates[0], nil
				},
			})
			if err == nil { // the server checks the certificate after the client's handshake
				_, err = conn.Read(make([]byte, 1))
				_ = conn.Close()
			}
			if err == nil {
				t.Error("the client got in")
			}
			if r := next(t, results); r.err == nil {
				t.Errorf("the server accepted %q", r.id)
			}
			if !strings.Contains(log.String(), test.log) {
				t.Errorf("the log has no %s:\n%s", test.log, log)
			}
		})
	}
}

func TestAccept_RefusesPlainText(t *testing.T) {
	dir := t.TempDir()
	create(t, dir, time.Hour, "n1")
	server, log := open(t, dir, "n1")
	address, results := listen(t, server)
	for range 3 {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(conn, "GET / HTTP/1.1\r\n\r\n"); err != nil {
			t.Fatal(err)
		}
		if r := next(t, results); r.err == nil {
			t.Error("the server accepted plain text")
		}
		_ = conn.Close()
	}
	if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "does not use TLS") {
		t.Errorf("three attempts within a minute must give one line:\n%s", got)
	}
}

// TestDial_Refuses: a node sends nothing to a server that is not the expected node. The error says why.
func TestDial_Refuses(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	create(t, dir, time.Hour, "n1", "n2", "n3")
	create(t, other, time.Hour, "n2")
	foreign, _ := open(t, other, "n2")
	wrong, _ := open(t, dir, "n3")
	expired, _ := open(t, dir, "n2")
	create(t, dir, -time.Minute, "n2")
	expired.current.Store(&credentials{certificate: pair(t, dir, "n2"), authorities: expired.current.Load().authorities})
	for name, test := range map[string]struct {
		server *Identity
		want   string
	}{
		"a node of another cluster":         {foreign, `the certificate of "n2" was signed by "whitewater `},
		"another node":                      {wrong, `the node has the certificate of "n3", not of "n2": correct the address or the certificate`},
		"a node whose certificate is stale": {expired, `the certificate of "n2" expired on `},
	} {
		t.Run(name, func(t *testing.T) {
			n1, _ := open(t, dir, "n1")
			address, results := listen(t, test.server)
			conn, err := n1.Dial(t.Context(), "n2", address)
			if err == nil {
				_ = conn.Close()
			}
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("error %v, want %s", err, test.want)
			}
			next(t, results)
		})
	}
}

// TestWatch_UsesNewFiles: new files take effect when all of them are there. Bad ones change nothing.
func TestWatch_UsesNewFiles(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		create(t, dir, time.Hour, "n1")
		n1, log := open(t, dir, "n1")
		first := n1.Expires()
		done := make(chan struct{})
		go n1.Watch(done)
		defer close(done)
		expect := func(line string, expires time.Time) {
			t.Helper()
			time.Sleep(3 * time.Second)
			if got := log.String(); !strings.Contains(got, line) || !n1.Expires().Equal(expires) {
				t.Errorf("it uses a certificate that expires at %v, want %v, and %q in the log:\n%s", n1.Expires(), expires, line, got)
			}
		}
		create(t, other, time.Hour, "n1")
		replace(t, FilesOf(other, "n1").Cert, n1.files.Cert)
		expect("so this process keeps the old ones", first)

		create(t, dir, 2*time.Hour, "n1")
		expect("this process uses new TLS files", pair(t, dir, "n1").Leaf.NotAfter)

		time.Sleep(100 * time.Minute)
		expect("the TLS certificate expires soon", n1.Expires())
		time.Sleep(time.Hour)
		expect("the TLS certificate has expired", n1.Expires())
	})
}

// A certificate from a machine whose clock is ahead is used as soon as it becomes valid.
func TestWatch_WaitsUntilValid(t *testing.T) {
	dir, old := t.TempDir(), t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		create(t, dir, 24*time.Hour, "n1")
		if err := os.CopyFS(old, os.DirFS(dir)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Hour)
		create(t, dir, 24*time.Hour, "n1")
	})
	synctest.Test(t, func(t *testing.T) { // the clock starts again at the same time
		n1, log := open(t, old, "n1")
		replace(t, FilesOf(dir, "n1").Cert, n1.files.Cert)
		replace(t, FilesOf(dir, "n1").Key, n1.files.Key)
		renewed := pair(t, dir, "n1").Leaf
		time.Sleep(time.Until(renewed.NotBefore) - 10*time.Second)
		go n1.Watch(t.Context().Done())
		time.Sleep(15 * time.Second)
		if got := log.String(); strings.Count(got, "keeps the old ones") != 1 || !n1.Expires().Equal(renewed.NotAfter) {
			t.Errorf("its certificate expires at %v, want %v and one warning:\n%s", n1.Expires(), renewed.NotAfter, got)
		}
	})
}

func replace(t *testing.T, from, to string) {
	t.Helper()
	b, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(to, b, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestCreate_Files: nobody else can read the files, and the authority stays.
func TestCreate_Files(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "certs")
	create(t, dir, time.Hour, "n1")
	create(t, dir, time.Hour, "n2")
	n1, _ := open(t, dir, "n1")
	n2, _ := open(t, dir, "n2")
	if n1.current.Load().ca != n2.current.Load().ca {
		t.Error("the second call has made another authority")
	}
	files, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil || len(files) != 6 {
		t.Errorf("files %v, %v; want 6", files, err)
	}
	for _, path := range append(files, dir) {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s: %v, %v; want a file that only its owner can use", path, info.Mode(), err)
		}
	}
	if err := os.Remove(filepath.Join(dir, "ca.key")); err != nil {
		t.Fatal(err)
	}
	if err := Create(Set{Dir: dir, Nodes: []string{"n3"}, Lifetime: time.Hour}); err == nil || !strings.Contains(err.Error(), "ca.key does not") {
		t.Errorf("without the authority's key: %v", err)
	}
}
