package main

import (
	"crypto/tls"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
	"whitewater/pkg/kv/api"
	"whitewater/pkg/kv/client"
)

// The token changes while the node runs, for both protocols. SIGHUP reloads tokens and certificates at once.
func TestReload(t *testing.T) {
	t.Parallel()
	const next bearer.Token = "the-token-after-the-change"
	c := &secureCluster{cluster: emptyCluster(t)}
	c.create("certs", "n1")
	files, tokenFile := certs.FilesOf(filepath.Join(c.dir, "certs"), "n1"), filepath.Join(c.dir, "token")
	trust, err := certs.Trust(files.CA)
	must(t, err)
	c.client = &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: trust.Clone()}}
	setTokens := func(tokens bearer.Token) { must(t, os.WriteFile(tokenFile, []byte(tokens), 0o600)) }
	accepts := func(token bearer.Token) bool {
		status, _ := c.ask("n1", "GET", "/livez", token)
		return status != http.StatusUnauthorized
	}
	setTokens(secret)
	c.relays["n1"] = newRelay(t)
	c.startWith("n1", files)
	old := c.connect(secret, trust)
	_, err = old.Put(t.Context(), "k", []byte("v"))
	must(t, err)

	setTokens(next + "\n" + secret)
	c.until("the node to follow the file", func() bool { return accepts(next) })
	if _, err := old.Get(t.Context(), "k"); err != nil || !accepts(secret) {
		t.Errorf("the old token is refused while it is in the file (%v)", err)
	}
	wantCommand(t, exitOK, "v", "get", "k", "--url", c.nodes["n1"].http, "--tls-ca", files.CA, "--token-file", tokenFile)

	serial := c.served("n1")
	setTokens(next)
	c.create("certs", "n1")
	must(t, c.nodes["n1"].cmd.Process.Signal(syscall.SIGHUP))
	c.awaitLog("n1", "received SIGHUP")
	if accepts(secret) || accepts("") || !accepts(next) || c.served("n1") == serial {
		t.Error("the node uses the old token or the old certificate after SIGHUP")
	}
	if _, err := old.Get(t.Context(), "k"); !errors.Is(err, api.ErrUnauthorized) {
		t.Errorf("an open connection with the removed token: %v", err)
	}
	_, err = c.connect(next, trust).Get(t.Context(), "k")
	must(t, err)
	c.stopAll()
}

// connect returns a client of n1 that uses the binary protocol.
func (c *secureCluster) connect(token bearer.Token, trust *tls.Config) *client.Client {
	address := strings.TrimPrefix(c.nodes["n1"].http, "https://")
	calls, err := client.New(client.Options{Addresses: []string{address}, Token: token, TLS: trust})
	must(c.t, err)
	c.t.Cleanup(func() { _ = calls.Close() })
	return calls
}
