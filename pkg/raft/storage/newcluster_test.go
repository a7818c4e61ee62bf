package storage

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// crashAtEachStep runs change on copies of before, with a crash at each step of the file system, and once to its end. It calls check
// for each kind of loss. succeeded says whether change returned no error.
func crashAtEachStep(t *testing.T, before *vfs.Mem, change func(*vfs.Mem) error, check func(where string, after *vfs.Mem, succeeded bool)) {
	t.Helper()
	rng := rand.New(rand.NewPCG(1, 2))
	for step := 0; ; step++ {
		files, c := before.Crash(vfs.KeepAll, nil), &crasher{left: step, rng: rng}
		files.Fault = c.fault
		err := change(files)
		for loss := range vfs.Losses {
			check(fmt.Sprintf("crash at step %d, %v", step, loss), files.Crash(loss, rng), err == nil)
		}
		if !c.dead {
			must(t, err)
			return
		}
	}
}

// A node that is the only member under the old cluster id would elect itself, and the old cluster could have two leaders.
func TestBeginCluster_Crash(t *testing.T) {
	withSnapshot := func(log *Log, found Recovered) error {
		at := position(found.State.Term+1, found.State.Last().Index+1<<50)
		_, err := log.BeginClusterWith("new", found, FirstState{At: at, Write: func(w io.Writer) error {
			_, err := io.WriteString(w, "state")
			return err
		}})
		return err
	}
	for _, broken := range append(crashBeginCluster(t), crashBegin(t, withSnapshot)...) {
		t.Error(broken)
	}
}

// crashBeginCluster crashes BeginCluster at each step. It describes each crash that left a wrong state.
func crashBeginCluster(t *testing.T) (broken []string) {
	return crashBegin(t, func(log *Log, found Recovered) error {
		_, err := log.BeginCluster("new", found)
		return err
	})
}

func crashBegin(t *testing.T, beginCluster func(*Log, Recovered) error) (broken []string) {
	before := vfs.NewMem()
	log, _ := mustOpen(t, testOptions(before))
	mustPersist(t, log, protocol.Persist{Number: 1, HardState: protocol.HardState{Term: 1}, Entries: []protocol.Entry{{Index: 1, Term: 1, Data: []byte("x")}}})
	mustClose(t, log)

	begin := func(files *vfs.Mem) error {
		log, found, err := Open(Options{Dir: testDir, NodeID: "n1", FS: files})
		if err != nil {
			return err
		}
		return errors.Join(beginCluster(log, found), log.Close())
	}
	check := func(where string, files *vfs.Mem, succeeded bool) {
		log, found := mustOpen(t, Options{Dir: testDir, NodeID: "n1", FS: files})
		mustClose(t, log)
		last := found.State.Last().Index
		switch onlyMember := last > 1; {
		case last == 0:
			broken = append(broken, fmt.Sprintf("%s: the old entry is lost", where))
		case onlyMember && found.ClusterID != "new":
			broken = append(broken, fmt.Sprintf("%s: the node is the only member of the old cluster %q", where, found.ClusterID))
		case succeeded && !onlyMember:
			broken = append(broken, fmt.Sprintf("%s: the new configuration is lost", where))
		}
	}
	crashAtEachStep(t, before, begin, func(where string, files *vfs.Mem, succeeded bool) {
		check(where, files, succeeded)
		must(t, begin(files))
		check(where+", then a second attempt", files.Crash(vfs.LoseAll, nil), true)
	})
	return broken
}

// The caller renames the directory as soon as Restore succeeds, so everything must be durable by then.
func TestRestore_Crash(t *testing.T) {
	content, meta := exampleSnapshot(directoryID{})
	file := filepath.Join(t.TempDir(), "backup")
	must(t, os.WriteFile(file, content, 0o600))
	restore := func(files *vfs.Mem) error {
		backup, err := OpenBackup(file)
		must(t, err)
		return errors.Join(Restore(testOptions(files), backup), backup.Close())
	}
	crashAtEachStep(t, vfs.NewMem(), restore, func(where string, files *vfs.Mem, succeeded bool) {
		if !succeeded {
			return
		}
		log, found := mustOpen(t, testOptions(files))
		mustClose(t, log)
		if got := found.State.Snapshot.Position; got != meta.Position {
			t.Fatalf("%s: the snapshot is at %v, want %v", where, got, meta.Position)
		}
	})
}
