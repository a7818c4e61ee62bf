package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// relay forwards connections from a fixed address to a node, which gets another port at each start.
type relay struct {
	listener net.Listener
	mu       sync.Mutex // guards the fields below
	target   string
	conns    []net.Conn
	copies   sync.WaitGroup
}

func newRelay(t *testing.T) *relay {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	r := &relay{listener: listener}
	var loop sync.WaitGroup
	loop.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			r.copies.Go(func() { r.pass(conn) })
		}
	})
	t.Cleanup(func() {
		listener.Close()
		loop.Wait()
		r.point("")
		r.copies.Wait()
	})
	return r
}

// point forwards new connections to a node, and closes the existing ones.
func (r *relay) point(target string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.target = target
	for _, conn := range r.conns {
		conn.Close()
	}
	r.conns = nil
}

func (r *relay) pass(from net.Conn) {
	defer from.Close()
	r.mu.Lock()
	to, err := net.Dial("tcp", r.target) // fails immediately, because it is on this machine
	if err == nil {
		r.conns = append(r.conns, from, to)
	}
	r.mu.Unlock()
	if err != nil {
		return
	}
	defer to.Close()
	var back sync.WaitGroup
	back.Go(func() {
		_, _ = io.Copy(from, to) // fails when the connection ends
		from.Close()
	})
	_, _ = io.Copy(to, from)
	to.Close()
	back.Wait()
}

// cluster consists of raftnode processes that reach each other through relays.
type cluster struct {
	t      *testing.T
	dir    string
	relays map[string]*relay
	flags  []string
	nodes  map[string]*process
}

// newCluster starts three nodes with additional flags.
func newCluster(t *testing.T, flags ...string) *cluster {
	c := emptyCluster(t, flags...)
	for _, id := range []string{"n1", "n2", "n3"} {
		c.relays[id] = newRelay(t)
	}
	for id := range c.relays {
		c.start(id)
	}
	return c
}

// stableLeader adds long timeouts to flags, for tests in which the leader must not change by itself. A busy machine can stall a
// node for longer than the default election timeout.
func stableLeader(flags ...string) []string {
	return append([]string{"--election-timeout", "3s", "--rpc-timeout", "3s"}, flags...)
}

func emptyCluster(t *testing.T, flags ...string) *cluster {
	c := &cluster{t: t, dir: t.TempDir(), flags: flags, relays: map[string]*relay{}, nodes: map[string]*process{}}
	t.Cleanup(func() {
		for _, p := range c.nodes {
			if p.cmd.ProcessState == nil {
				_, _ = p.stop(os.Kill) // the process may already have ended
			}
		}
	})
	return c
}

// start starts one of the first voters of the cluster.
func (c *cluster) start(id string) {
	c.t.Helper()
	c.run(id, "--peers", c.peers(), "--fixed-peers")
}

// peers returns --peers with the addresses of the relays.
func (c *cluster) peers() string {
	var peers []string
	for other, r := range c.relays {
		peers = append(peers, other+"="+r.listener.Addr().String())
	}
	return strings.Join(peers, ",")
}

// run starts a node with these flags and points its relay to it.
func (c *cluster) run(id string, flags ...string) {
	c.t.Helper()
	if c.relays[id] == nil {
		c.relays[id] = newRelay(c.t)
	}
	p := c.launch(id, flags...)
	if err := p.awaitReady(); err != nil {
		c.t.Fatal(err)
	}
	c.relays[id].point(p.rpc)
}

// launch starts a node and does not wait for its ready line.
func (c *cluster) launch(id string, flags ...string) *process {
	c.t.Helper()
	args := append([]string{
		"--id", id, "--rpc-listen", "127.0.0.1:0", "--http-listen", "127.0.0.1:0", "--event-log", id + ".events",
	}, slices.Concat(c.flags, flags)...)
	p, err := startProcess(c.dir, id, os.Environ(), args...)
	if err != nil {
		c.t.Fatal(err)
	}
	c.nodes[id] = p
	return p
}

// leader returns the leader and another node.
func (c *cluster) leader(of string) (leader, follower string) {
	c.t.Helper()
	c.until(of+" to know a leader", func() bool { // an election may begin right after the readiness check
		c.want(of, "GET", "/readyz", "", http.StatusOK)
		leader = c.status(of).Leader
		return leader != ""
	})
	for id, p := range c.nodes {
		if id != leader && p.cmd.ProcessState == nil {
			follower = id
		}
	}
	return leader, follower
}

func (c *cluster) want(id, method, path, body string, status int, headers ...string) (*http.Response, string) {
	c.t.Helper()
	resp, text, err := awaitAnswer(method, c.nodes[id].http+path, body, status, headers...)
	if err != nil {
		c.t.Fatal(err)
	}
	return resp, text
}

// Every node accepts every request: it redirects writes to the leader and serves reads, which see the last write. The cluster
// survives the loss of its leader, and a killed node keeps its data.
func TestCluster_AnyNodeTakesAnyRequest(t *testing.T) {
	c := newCluster(t, stableLeader()...)
	leader, follower := c.leader("n1")
	c.want(follower, "GET", "/readyz/leader", "", http.StatusOK)
	if _, err := noRedirect(c.nodes[follower].http+"/v1/kv/a%2Fb", c.nodes[leader].http+"/v1/kv/a%2Fb"); err != nil {
		t.Fatal(err)
	}
	for i := range 20 {
		value := fmt.Sprint(i)
		resp, _ := c.want(follower, "PUT", "/v1/kv/k", value, http.StatusOK)
		for id := range c.nodes {
			read, text := c.want(id, "GET", "/v1/kv/k", "", http.StatusOK)
			if text != value {
				t.Fatalf("%s returns %q after %q was written", id, text, value)
			}
			if read.Header.Get("ETag") != `"`+resp.Header.Get("Raft-Index")+`"` {
				t.Fatalf("%s: the ETag is %s, want the index of the write, %s", id, read.Header.Get("ETag"), resp.Header.Get("Raft-Index"))
			}
		}
	}
	if _, err := c.nodes[leader].stop(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	c.want(follower, "PUT", "/v1/kv/k", "after", http.StatusOK)
	next, _ := c.leader(follower)
	if next == leader {
		t.Fatalf("%s is the leader, but it was killed", next)
	}
	c.start(leader)
	if _, text := c.want(leader, "GET", "/v1/kv/k", "", http.StatusOK); text != "after" {
		t.Errorf("%s returns %q after its restart", leader, text)
	}
	_, mine := c.want(leader, "GET", "/v1/log?from=1&limit=10", "", http.StatusOK)
	if _, other := c.want(follower, "GET", "/v1/log?from=1&limit=10", "", http.StatusOK); mine != other {
		t.Errorf("logs differ:\n%s%s", mine, other)
	}
	for id, p := range c.nodes {
		if code, err := p.stop(syscall.SIGTERM); err != nil || code != 0 {
			t.Errorf("%s ended with %d, %v", id, code, err)
		}
	}
}

// noRedirect is a client that does not follow redirects.
func noRedirect(from, want string) (string, error) {
	client := &http.Client{
		Transport:     &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	request, err := http.NewRequest("PUT", from, strings.NewReader("v"))
	if err != nil {
		return "", err
	}
	resp, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if location := resp.Header.Get("Location"); err == nil && (resp.StatusCode != http.StatusTemporaryRedirect || location != want) {
		err = errors.New(resp.Status + " to " + location + ", want 307 to " + want + ": " + string(body))
	}
	return string(body), err
}
