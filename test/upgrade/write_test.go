package upgrade

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// said is what the programs of a release said about the files that they wrote.
type said struct {
	Cluster  string
	Term     protocol.Term
	Members  []protocol.Member
	Logs     map[string]logPage // by node
	AtBackup content            // also the content of the snapshots
	AtEnd    content
	Arrived  []int // the calls that the recorded proxy let through
}

// content is a state of the store.
type content struct {
	Applied  protocol.Index
	Keys     map[string]string // by escaped key; see describe
	Sessions map[string]lastWrite
}

// lastWrite is the last write of a session, and its response. Sequence is 0 if there was none.
type lastWrite struct {
	Sequence    uint64
	Key, Value  string
	IfAbsent    bool
	Status      int
	Index, Term string
	Revision    protocol.Index
}

func describe(value []byte, revision protocol.Index) string {
	return fmt.Sprintf("revision %d, %d bytes, SHA-256 %x", revision, len(value), sha256.Sum256(value))
}

// TestWrite lets the programs of a release write its folder in testdata.
func TestWrite(t *testing.T) {
	if *writeRelease == "" {
		t.Skip("only with the flag -write RELEASE")
	}
	folder, err := filepath.Abs(filepath.Join("testdata", *writeRelease))
	must(t, err)
	must(t, os.Mkdir(folder, 0o755))
	root := build(t, *writeRelease, "./cmd/raftnode", "./cmd/chaosproxy")

	s := writeNodes(t, filepath.Join(root, "bin/raftnode"), folder)
	s.Arrived = writeRecording(t, filepath.Join(root, "bin/chaosproxy"), filepath.Join(folder, "recording.jsonl"))
	text, err := json.MarshalIndent(s, "", " ")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(folder, "said.json"), append(text, '\n'), 0o644))

	must(t, os.Mkdir(filepath.Join(folder, "blob"), 0o755))
	must(t, os.CopyFS(filepath.Join(root, "blobwriter"), os.DirFS("testdata/blobwriter")))
	run(t, root, "go", "run", "-trimpath", "./blobwriter", filepath.Join(folder, "blob"))
}

// writeNodes leaves a backup and three data directories. n1 has compacted its log. n2 has a snapshot and the whole log. n4 has
// replaced n3, and has received its snapshot from n1.
func writeNodes(t *testing.T, program, folder string) said {
	nodes := newCluster(t, "--snapshot-keep", "2", "--election-timeout", "2s")
	n1, n2 := nodes[0], nodes[1]
	n2.flags = append(n2.flags, "--snapshot-keep", "1000")
	for _, n := range nodes {
		n.start(t, program)
	}
	n1.awaitReady(t)
	n2.lead(t)
	n1.lead(t)
	s := said{Cluster: n1.status(t).Cluster, Logs: map[string]logPage{}}
	w := writer{n1, map[string]lastWrite{}}
	w.everyCommand(t, "first")
	w.expect(t, http.StatusOK, "PUT", "/v1/kv/large", strings.Repeat("0123456789", 6600)) // more than one block of a snapshot
	w.expect(t, http.StatusOK, "PUT", "/v1/kv/%00%2F%20%FF", "\x00\r\n\xff")
	s.AtBackup = w.content(t)
	for _, n := range []*node{n1, n2} {
		n.awaitReady(t)
		n.snapshot(t)
	}
	n1.awaitCompacted(t, 1)
	must(t, os.WriteFile(filepath.Join(folder, "backup.snap"), backup(t, n1), 0o644))

	n4 := newNode(t, "n4", "--join", "--cluster-id", s.Cluster)
	n4.start(t, program)
	n4.expect(t, http.StatusOK, "GET", "/livez", "")
	n1.expect(t, http.StatusOK, "POST", "/v1/members", fmt.Sprintf(`{"add":[{"id":"n4","address":%q}],"remove":["n3"]}`, n4.rpc))
	nodes[2].stop(t, syscall.SIGTERM)
	w.everyCommand(t, "second")
	w.expect(t, http.StatusOK, "DELETE", "/v1/kv/first-empty", "")
	s.AtEnd, s.Term = w.content(t), n1.status(t).Term
	s.Members = get[struct{ Members []protocol.Member }](t, n1.server, "/v1/members").Members
	for _, n := range []*node{n4, n2, n1} {
		n.awaitReady(t)
		s.Logs[n.id] = get[logPage](t, n.server, "/v1/log")
	}
	for _, n := range []*node{n4, n2, n1} {
		n.stop(t, syscall.SIGKILL) // with SIGTERM, the leader would begin another term
		must(t, os.CopyFS(filepath.Join(folder, n.id), os.DirFS(n.dir)))
	}
	return s
}

// backup downloads a backup. For a release without downloads, it returns the node's snapshot file, as docs/project/upgrading.md advises.
func backup(t *testing.T, n *node) []byte {
	got, err := n.request("GET", "/v1/snapshot", "")
	must(t, err)
	if got.status == http.StatusOK {
		return []byte(got.body)
	}
	return readFile(t, onlyFile(t, n.dir, "snap/*.snap"))
}

func onlyFile(t *testing.T, dir, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s in %s: want one file, got %q, %v", pattern, dir, found, err)
	}
	return found[0]
}

// writer writes to a leader, and remembers the open sessions.
type writer struct {
	*node
	sessions map[string]lastWrite
}

// everyCommand uses each operation and each condition. It leaves three sessions: one without a write, one whose last write took
// effect, and one whose last write was rejected.
func (w writer) everyCommand(t *testing.T, prefix string) {
	path := "/v1/kv/" + prefix
	w.expect(t, http.StatusOK, "PUT", path+"-empty", "")
	w.expect(t, http.StatusOK, "PUT", path+"-deleted", "x")
	w.expect(t, http.StatusOK, "DELETE", path+"-deleted", "")
	revision := w.expect(t, http.StatusOK, "PUT", path, "a", "If-None-Match", "*").header.Get("Raft-Index")
	w.expect(t, http.StatusOK, "PUT", path, "b", "If-Match", `"`+revision+`"`)
	w.expect(t, http.StatusPreconditionFailed, "PUT", path, "c", "If-Match", `"`+revision+`"`)
	w.expect(t, http.StatusOK, "POST", path+"?op=append", "d")
	w.expect(t, http.StatusOK, "DELETE", "/v1/sessions/"+w.newSession(t), "")
	w.sessions[w.newSession(t)] = lastWrite{}
	for _, last := range []lastWrite{
		{Sequence: 7, Key: prefix + "-session", Value: "e", Status: http.StatusOK},
		{Sequence: 300, Key: prefix, Value: "f", IfAbsent: true, Status: http.StatusPreconditionFailed},
	} {
		id := w.newSession(t)
		header := []string{"Session-Id", id, "Session-Seq", strconv.FormatUint(last.Sequence, 10)}
		if last.IfAbsent {
			header = append(header, "If-None-Match", "*")
		}
		got := w.expect(t, last.Status, "PUT", "/v1/kv/"+last.Key, last.Value, header...)
		last.Index, last.Term = got.header.Get("Raft-Index"), got.header.Get("Raft-Term")
		last.Revision = decode[struct{ Revision protocol.Index }](t, got.body).Revision
		w.sessions[id] = last
	}
}

func (w writer) content(t *testing.T) content {
	c := content{Applied: w.status(t).Applied, Keys: map[string]string{}, Sessions: maps.Clone(w.sessions)}
	for key, item := range w.items(t) {
		c.Keys[url.PathEscape(key)] = describe([]byte(item.value), item.revision)
	}
	return c
}
