package upgrade

import (
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// node is a member whose addresses, flags and data directory stay the same while its program changes.
type node struct {
	server
	*process
	id, rpc, dir string
	flags        []string
}

func newNode(t *testing.T, id string, flags ...string) *node {
	return &node{server: server(freeAddress(t)), id: id, rpc: freeAddress(t), dir: filepath.Join(t.TempDir(), id), flags: flags}
}

// newCluster returns three nodes that have not started.
func newCluster(t *testing.T, flags ...string) []*node {
	nodes := []*node{newNode(t, "n1"), newNode(t, "n2"), newNode(t, "n3")}
	var peers []string
	for _, n := range nodes {
		peers = append(peers, n.id+"="+n.rpc)
	}
	for _, n := range nodes {
		n.flags = slices.Concat(flags, []string{"--peers", strings.Join(peers, ",")})
	}
	return nodes
}

func (n *node) start(t *testing.T, program string) {
	t.Helper()
	args := []string{"--id", n.id, "--data-dir", n.dir, "--rpc-listen", n.rpc, "--http-listen", string(n.server)}
	n.process = startProcess(t, program, append(args, n.flags...)...)
}

func (n *node) awaitReady(t *testing.T) {
	t.Helper()
	n.expect(t, http.StatusOK, "GET", "/readyz", "")
}

type status struct {
	Cluster string
	Leader  string
	Term    protocol.Term
	Last    protocol.Index `json:"last_index"`
	Applied protocol.Index `json:"applied_index"`
}

func (n *node) status(t *testing.T) status {
	t.Helper()
	return get[status](t, n.server, "/v1/status")
}

// lead makes n the leader.
func (n *node) lead(t *testing.T) {
	t.Helper()
	await(t, n.id+" to lead", func() error {
		if n.status(t).Leader == n.id {
			return nil
		}
		got, err := n.request("POST", "/v1/leader/transfer", fmt.Sprintf(`{"to":%q}`, n.id))
		return fmt.Errorf("the transfer was answered with %q, %v", got.body, err)
	})
}

// snapshot lets a node take its first snapshot, and returns when it has one.
func (n *node) snapshot(t *testing.T) {
	t.Helper()
	await(t, "a snapshot of "+n.id, func() error {
		if found, _ := filepath.Glob(filepath.Join(n.dir, "snap/*.snap")); len(found) > 0 {
			return nil
		}
		got, err := n.request("POST", "/v1/snapshot", "")
		return fmt.Errorf("the request was answered with %q, %v", got.body, err)
	})
}

// awaitCompacted returns when the node's log no longer has the entry at index.
func (n *node) awaitCompacted(t *testing.T, index protocol.Index) {
	t.Helper()
	await(t, n.id+" to compact its log", func() error {
		if first := get[logPage](t, n.server, "/v1/log?limit=1").First; first <= index {
			return fmt.Errorf("it begins at %d, and still has entry %d", first, index)
		}
		return nil
	})
}

type logPage struct {
	First   protocol.Index
	Entries []logEntry
}

type logEntry struct {
	Index    protocol.Index
	Term     protocol.Term
	Checksum uint32
}

func (n *node) newSession(t *testing.T) string {
	t.Helper()
	return decode[struct{ Session string }](t, n.expect(t, http.StatusCreated, "POST", "/v1/sessions", "").body).Session
}

type item struct {
	value    string
	revision protocol.Index
}

// items reads all keys.
func (n *node) items(t *testing.T) map[string]item {
	t.Helper()
	type page struct {
		Keys []struct{ Key string }
		Next string
	}
	all := map[string]item{}
	for after := ""; ; {
		listed := get[page](t, n.server, "/v1/kv?limit=1000&after="+after)
		for _, k := range listed.Keys {
			// The list was a linearizable read, so this node is up to date.
			got := n.expect(t, http.StatusOK, "GET", "/v1/kv/"+k.Key+"?consistency=stale", "")
			revision, err := strconv.ParseUint(strings.Trim(got.header.Get("ETag"), `"`), 10, 64)
			must(t, err)
			key, err := url.PathUnescape(k.Key)
			must(t, err)
			all[key] = item{got.body, protocol.Index(revision)}
		}
		if after = listed.Next; after == "" {
			return all
		}
	}
}
