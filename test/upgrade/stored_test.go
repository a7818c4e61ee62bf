package upgrade

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"testing"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft/blob"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

func readSaid(t *testing.T, folder string) said {
	t.Helper()
	return decode[said](t, string(readFile(t, filepath.Join(folder, "said.json"))))
}

// copyOf returns a copy of a directory, for a test that may change it.
func copyOf(t *testing.T, dir string) string {
	t.Helper()
	to := t.TempDir()
	must(t, os.CopyFS(to, os.DirFS(dir)))
	return to
}

func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\n got %+v\nwant %+v", what, got, want)
	}
}

// openDirectory opens a copy of a data directory, and restores its snapshot.
func openDirectory(t *testing.T, folder, id string) (storage.Recovered, *kv.Machine) {
	t.Helper()
	log, found, err := storage.Open(storage.Options{Dir: copyOf(t, filepath.Join(folder, id)), NodeID: protocol.NodeID(id), Versions: kv.Versions{}})
	must(t, err)
	defer log.Close()
	snapshot, err := log.OpenSnapshot(found.State.Snapshot)
	must(t, err)
	defer snapshot.Close()
	machine := kv.NewMachine()
	must(t, machine.Restore(t.Context(), found.State.Snapshot.Position, io.NewSectionReader(snapshot, 0, snapshot.Size())))
	return found, machine
}

func TestStored_DataDirectories(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		want := readSaid(t, folder)
		equal(t, "number of directories", len(want.Logs), 3)
		for id, wantLog := range want.Logs {
			t.Run(id, func(t *testing.T) {
				report, err := storage.InspectFor(kv.Versions{}, filepath.Join(folder, id), nil)
				must(t, err)
				equal(t, "sound", report.Sound(), true)
				equal(t, "the mark is valid", report.MarkOffset > 0, true)

				found, machine := openDirectory(t, folder, id)
				state := found.State
				equal(t, "cluster", found.ClusterID, want.Cluster)
				equal(t, "term", state.Term, want.Term)
				equal(t, "torn bytes", found.TornBytes, 0)
				if id != "n4" { // n4 joined after the election
					equal(t, "vote", state.VotedFor, "n1")
					equal(t, "first voters", found.Bootstrap, []protocol.NodeID{"n1", "n2", "n3"})
				}
				log, configuration := logPage{First: state.Compacted.Index + 1}, []byte(state.Snapshot.Configuration)
				for _, e := range state.Entries {
					log.Entries = append(log.Entries, logEntry{e.Index, e.Term, e.Checksum()})
					if e.Kind == protocol.EntryConfiguration {
						configuration = e.Data
					}
				}
				equal(t, "log", log, wantLog)
				members, err := protocol.ParseConfiguration(configuration)
				must(t, err)
				equal(t, "members", members, protocol.Configuration{Members: want.Members})
				self, _ := members.Member(protocol.NodeID(id))
				equal(t, "directory", found.DirectoryID, self.Directory)

				compareKeys(t, machine, want.AtBackup)
				must(t, machine.Apply(t.Context(), state.Entries[state.Snapshot.Index-state.Compacted.Index:]))
				compareKeys(t, machine, want.AtEnd)
			})
		}
	})
}

// The commands in a release's log lead to exactly the state in its snapshot. This also covers what no request shows, such as the
// log's time and the deadlines of sessions.
func TestStored_CommandsLeadToTheSnapshot(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		found, restored := openDirectory(t, folder, "n2")
		replayed := kv.NewMachine()
		must(t, replayed.Apply(t.Context(), found.State.Entries[:found.State.Snapshot.Index]))
		equal(t, "the states are equal", bytes.Equal(snapshotOf(t, replayed), snapshotOf(t, restored)), true)
	})
}

func TestStored_Backup(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		file, err := storage.OpenBackup(filepath.Join(folder, "backup.snap"))
		must(t, err)
		defer file.Close()
		machine := kv.NewMachine()
		must(t, machine.Restore(t.Context(), file.Meta().Position, file.Data()))
		compareKeys(t, machine, readSaid(t, folder).AtBackup)
		_, stored := openDirectory(t, folder, "n2")
		equal(t, "the state equals that of the snapshots", bytes.Equal(snapshotOf(t, machine), snapshotOf(t, stored)), true)
	})
}

// raftnode restores a release's backup, and serves its keys.
func TestStored_Restore(t *testing.T) {
	program := raftnode(t)
	eachRelease(t, func(t *testing.T, folder string) {
		n := newNode(t, "n1")
		n.flags = []string{"--peers", "n1=" + n.rpc}
		run(t, ".", program, "restore", "--data-dir", n.dir, filepath.Join(folder, "backup.snap"))
		n.start(t, program)
		equal(t, "keys", writer{node: n}.content(t).Keys, readSaid(t, folder).AtBackup.Keys)
	})
}

func snapshotOf(t *testing.T, m *kv.Machine) []byte {
	t.Helper()
	write, err := m.Snapshot()
	must(t, err)
	var data bytes.Buffer
	must(t, write(&data))
	return data.Bytes()
}

func compareKeys(t *testing.T, m *kv.Machine, want content) {
	t.Helper()
	items, _, at := m.List("", "", 1000)
	keys := map[string]string{}
	for _, item := range items {
		keys[url.PathEscape(item.Key)] = describe(item.Value, item.Revision)
	}
	equal(t, "applied index", at.Index, want.Applied)
	equal(t, "keys", keys, want.Keys)
}

// Today's nodes start on a release's directories, and have the same keys and sessions.
func TestStored_Cluster(t *testing.T) {
	program := raftnode(t)
	eachRelease(t, func(t *testing.T, folder string) {
		t.Parallel()
		want := readSaid(t, folder)
		nodes := []*node{newNode(t, "n1", "--bootstrap", "n1,n2,n3"), newNode(t, "n2", "--bootstrap", "n1,n2,n3"), newNode(t, "n4", "--join", "--cluster-id", want.Cluster)}
		peers := fmt.Sprintf("n1=%s,n2=%s,n3=%s,n4=%s", nodes[0].rpc, nodes[1].rpc, freeAddress(t), nodes[2].rpc)
		for _, n := range nodes {
			n.dir, n.flags = copyOf(t, filepath.Join(folder, n.id)), append(n.flags, "--peers", peers, "--fixed-peers")
			n.start(t, program)
		}
		for _, n := range nodes {
			equal(t, "keys of "+n.id, writer{node: n}.content(t).Keys, want.AtEnd.Keys)
		}
		for index := range uint64(want.AtEnd.Applied) { // each entry could have created a session
			compareSession(t, nodes[0], strconv.FormatUint(index+1, 10), want.AtEnd)
		}
	})
}

// compareSession repeats the last write of a session, which must get its first response again.
func compareSession(t *testing.T, n *node, id string, want content) {
	t.Helper()
	last, open := want.Sessions[id]
	header := []string{"Session-Id", id, "Session-Seq", strconv.FormatUint(max(last.Sequence, 1), 10)}
	if last.IfAbsent {
		header = append(header, "If-None-Match", "*")
	}
	switch {
	case !open:
		n.expect(t, http.StatusGone, "PUT", "/v1/kv/new", "", header...)
	case last.Sequence == 0:
		n.expect(t, http.StatusOK, "PUT", "/v1/kv/new", "", header...)
	default:
		got, again := n.expect(t, last.Status, "PUT", "/v1/kv/"+last.Key, last.Value, header...), last
		again.Index, again.Term = got.header.Get("Raft-Index"), got.header.Get("Raft-Term")
		again.Revision = decode[struct{ Revision protocol.Index }](t, got.body).Revision
		equal(t, "session "+id, again, last)
	}
}

// files is a blob.Persister that has been saved.
type files struct{ state, snapshot []byte }

func (f *files) Save(state, snapshot []byte) { f.state, f.snapshot = state, snapshot }
func (f *files) ReadRaftState() []byte       { return f.state }
func (f *files) ReadSnapshot() []byte        { return f.snapshot }

// testdata/blobwriter has saved this state.
func TestStored_Blob(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		disk, state, err := blob.Open(&files{readFile(t, filepath.Join(folder, "blob/state")), readFile(t, filepath.Join(folder, "blob/snapshot"))})
		must(t, err)
		equal(t, "term and vote", state.HardState, protocol.HardState{Term: 300, VotedFor: "n2"})
		equal(t, "snapshot", state.Snapshot.Position, protocol.Position{Term: 1, Index: 1})
		equal(t, "its members", state.Snapshot.Configuration, `{"members":[{"id":"n1","suffrage":"voter"}]}`)
		var entries []string
		for _, e := range state.Entries {
			entries = append(entries, fmt.Sprintf("%d %d %d %s", e.Index, e.Term, e.Kind, e.Data))
		}
		equal(t, "entries", entries, []string{"2 2 1 ", `3 2 2 {"members":[{"id":"n1","suffrage":"voter"},{"id":"n2","suffrage":"voter"}]}`, "4 300 0 x=1"})
		snapshot, err := disk.OpenSnapshot(state.Snapshot)
		must(t, err)
		defer snapshot.Close()
		data, err := io.ReadAll(io.NewSectionReader(snapshot, 0, snapshot.Size()))
		must(t, err)
		equal(t, "its data", string(data), "the service's state")
	})
}
