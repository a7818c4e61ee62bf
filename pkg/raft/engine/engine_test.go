package engine

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

func TestWorker_RunsOneJobAtATime(t *testing.T) {
	m := newLeader(t, nil)
	m.propose(1)
	first := m.Begin(DiskWriter)
	m.propose(1)
	if m.Ready(DiskWriter) || m.Begin(DiskWriter) != nil {
		t.Fatal("a second job began while the first was running")
	}
	m.finish(DiskWriter, first)
	apply := m.Begin(Applier)
	if second := m.Begin(DiskWriter); apply == nil || second == nil {
		t.Errorf("the two workers got %v and %v, want both to run at the same time", apply, second)
	}
}

// TestDiskWriter_GroupCommit: batches that were issued during a sync are saved together in the next one. The protocol
// learns only of batches that were saved.
func TestDiskWriter_GroupCommit(t *testing.T) {
	m := newLeader(t, nil)
	last := m.Node().LastIndex()
	m.propose(1)
	first := m.Begin(DiskWriter)
	m.propose(3)
	m.finish(DiskWriter, first)
	if got := m.Node().Status().DurableIndex; got != last+1 {
		t.Errorf("after the first sync the log is durable up to %d, want %d", got, last+1)
	}
	m.run(DiskWriter)
	if got := m.Node().Status().DurableIndex; got != last+4 {
		t.Errorf("after the second sync the log is durable up to %d, want %d", got, last+4)
	}
	if want := []int{1, 3}; !slices.Equal(m.syncs, want) {
		t.Errorf("the syncs saved %v batches, want %v", m.syncs, want)
	}
}

// TestApplier_SnapshotBeforeFurtherEntries: with ten entries to apply, a snapshot is taken as soon as it is due. The
// state machine goes on while the snapshot is being stored.
func TestApplier_SnapshotBeforeFurtherEntries(t *testing.T) {
	m := newLeader(t, func(o *protocol.Options) { o.SnapshotEntries, o.MaxApply = 3, 2 })
	m.propose(10)
	m.runAll(DiskWriter)
	m.runAll(Applier)
	want := []string{"apply 2-3", "snapshot", "apply 4-5", "apply 6-7", "apply 8-9", "apply 10-11"}
	if !slices.Equal(m.machine, want) {
		t.Fatalf("the state machine got %q, want %q", m.machine, want)
	}
	m.run(SnapshotWriter)
	if s := m.Node().Status(); s.Snapshot.Index != 3 || s.FirstIndex != 4 || string(m.snapshots[3]) != "view" {
		t.Errorf("snapshot at %d with the data %q, log from %d; want 3, the state machine's view, 4", s.Snapshot.Index, m.snapshots[3], s.FirstIndex)
	}
}

// TestSnapshots_FollowBytes: a snapshot is taken when the log has reached SnapshotBytes and ten times the last snapshot's size.
func TestSnapshots_FollowBytes(t *testing.T) {
	entry := protocol.LogBytes([]protocol.Entry{{Data: []byte("x")}})
	m := newLeader(t, func(o *protocol.Options) {
		o.SnapshotEntries, o.SnapshotBytes, o.MaxApply = 0, 10*entry-1, 1 // the no-op has no data
	})
	m.view = strings.Repeat("v", 3*entry)
	for _, c := range []struct {
		entries int
		full    bool
		want    protocol.Index // of the last snapshot
	}{
		{entries: 8, want: 0},
		{entries: 1, want: 10},
		{entries: 29, want: 10},
		{entries: 1, want: 40},
		{entries: 30, full: true, want: 40}, // it could not be stored
		{entries: 29, want: 40},
		{entries: 1, want: 100},
	} {
		m.full = c.full
		m.propose(c.entries)
		m.runAll(DiskWriter, Applier, SnapshotWriter)
		if got := m.Node().Snapshot().Index; got != c.want {
			t.Errorf("%d entries later, the last snapshot is at %d, want %d", c.entries, got, c.want)
		}
	}
}

// TestSnapshots_BeforeTheDiskIsFull: the disk has room for a log of only half the state's size. No proposal is refused.
func TestSnapshots_BeforeTheDiskIsFull(t *testing.T) {
	const minFree, state, room = 4, 40, 20 // in entries
	entry := protocol.LogBytes([]protocol.Entry{{Data: []byte("x")}})
	m := newLeader(t, func(o *protocol.Options) { o.MinFreeBytes = minFree * entry })
	m.view = strings.Repeat("v", state*entry)
	if err := m.RequestSnapshot(); err != nil {
		t.Fatal(err)
	}
	m.runAll(DiskWriter, Applier, SnapshotWriter)
	for range 100 {
		m.propose(1)
		log := int(m.Node().LastIndex() - m.Node().Snapshot().Index)
		m.free = int64((minFree + state + room - log) * entry)
		m.runAll(DiskWriter, Applier, SnapshotWriter)
	}
	if got := strings.Count(strings.Join(m.machine, " "), "snapshot"); got != 11 {
		t.Errorf("%d snapshots, want the first and then one for every %d entries", got, room/2)
	}
}

func TestRequestSnapshot(t *testing.T) {
	m := newLeader(t, nil)
	m.propose(1)
	m.runAll(DiskWriter)
	if err := m.RequestSnapshot(); err != nil {
		t.Fatal(err)
	}
	for _, stage := range []struct {
		name   string
		worker Worker
	}{{"requested", Applier}, {"being taken", Applier}, {"waiting to be stored", SnapshotWriter}, {"being stored", SnapshotWriter}} {
		if err := m.RequestSnapshot(); !errors.Is(err, ErrSnapshot) {
			t.Errorf("while one is %s: %v, want ErrSnapshot", stage.name, err)
		}
		if job := m.running[stage.worker]; job != nil {
			m.finish(stage.worker, job)
		} else {
			m.Begin(stage.worker)
		}
	}
	if want := []string{"snapshot"}; !slices.Equal(m.machine, want) {
		t.Errorf("the state machine got %q, want the snapshot before the entry that waits", m.machine)
	}
	m.parts.Snapshots = nil
	if err := m.RequestSnapshot(); !errors.Is(err, ErrSnapshot) {
		t.Errorf("without Parts.Snapshots: %v, want ErrSnapshot", err)
	}
}

// TestRequestSnapshot_NothingNew: a request when the last snapshot covers everything has no effect, not even later.
func TestRequestSnapshot_NothingNew(t *testing.T) {
	m := newMember(t, 3, recovered(10), nil)
	m.store(10, []byte("data"))
	restore := m.Begin(Applier)
	if err := m.RequestSnapshot(); err != nil { // the Applier may be about to apply something new
		t.Fatal(err)
	}
	m.finish(Applier, restore)
	if err := m.RequestSnapshot(); err != nil || m.snapshotRequested {
		t.Errorf("after the snapshot was restored: %v, a snapshot is wanted: %t", err, m.snapshotRequested)
	}
}

// TestRequestSnapshot_WhileEntriesAreApplied: the snapshot covers them.
func TestRequestSnapshot_WhileEntriesAreApplied(t *testing.T) {
	m := newLeader(t, nil)
	if err := m.RequestSnapshot(); err != nil {
		t.Fatal(err)
	}
	m.runAll(Applier, SnapshotWriter)
	m.propose(1)
	m.run(DiskWriter)
	apply := m.Begin(Applier)
	if err := m.RequestSnapshot(); err != nil {
		t.Fatal(err)
	}
	m.finish(Applier, apply)
	m.runAll(Applier, SnapshotWriter)
	if got := m.Node().Snapshot().Index; got != 2 {
		t.Errorf("the snapshot is at %d, want 2", got)
	}
}

func TestBeginSnapshot(t *testing.T) {
	m := newLeader(t, nil)
	m.propose(2)
	m.runAll(DiskWriter)
	write := func(w io.Writer) error { _, err := io.WriteString(w, "mine"); return err }
	refused := func(when string, index protocol.Index) {
		t.Helper()
		if job, err := m.BeginSnapshot(index, write); job != nil || !errors.Is(err, ErrSnapshot) {
			t.Errorf("%s: %v, %v, want ErrSnapshot", when, job, err)
		}
	}
	refused("of an entry that the state machine was not given", 3)
	apply := m.Begin(Applier)
	job, err := m.BeginSnapshot(2, write) // the state machine may be in the middle of its batch
	if err != nil {
		t.Fatal(err)
	}
	refused("while another one is being stored", 3)
	m.finish(SnapshotWriter, job)
	m.finish(Applier, apply)
	if got := m.Node().Snapshot().Index; got != 2 || string(m.snapshots[2]) != "mine" {
		t.Errorf("the snapshot is at %d with the data %q, want 2 and the program's", got, m.snapshots[2])
	}
	refused("at the index of the last one", 2)
	m.parts.Snapshots = nil
	refused("without Parts.Snapshots", 3)
}

// recovered is the state of a member whose snapshot covers its whole log.
func recovered(index protocol.Index) protocol.State {
	at := protocol.Position{Term: 1, Index: index}
	return protocol.State{HardState: protocol.HardState{Term: 1}, Snapshot: protocol.SnapshotMeta{Position: at, Size: 4}, Compacted: at}
}

// TestRestore_OfAReplacedSnapshot: while the Applier opens a snapshot, a leader's newer one replaces it.
func TestRestore_OfAReplacedSnapshot(t *testing.T) {
	m := newMember(t, 3, recovered(10), nil)
	old := m.Begin(Applier)
	m.receiveSnapshot(20)
	m.runAll(SnapshotReceiver, DiskWriter)
	m.finish(Applier, old)
	if old.(*Restore).Restored() || m.Node().AppliedIndex() != 0 {
		t.Errorf("the snapshot that is gone counts as restored, up to %d", m.Node().AppliedIndex())
	}
	if next := m.run(Applier).(*Restore); !next.Restored() || m.Node().AppliedIndex() != 20 {
		t.Errorf("restored the new snapshot: %t, up to %d", next.Restored(), m.Node().AppliedIndex())
	}
	if want := []string{"restore 1.20 data"}; !slices.Equal(m.machine, want) {
		t.Errorf("the state machine got %q, want %q", m.machine, want)
	}
}

// TestRestore_OfALostSnapshot: a snapshot that is gone and was not replaced is lost. The member must stop.
func TestRestore_OfALostSnapshot(t *testing.T) {
	m := newMember(t, 3, recovered(10), nil)
	job := m.Begin(Applier)
	if err := job.Run(context.Background()); err != nil {
		t.Fatal(err)
	}
	if out := m.Finish(m.now, Applier); !errors.Is(out.Err, fs.ErrNotExist) {
		t.Errorf("Finish returned %v, want %v", out.Err, fs.ErrNotExist)
	}
}

// TestSnapshotReceiver_WaitsForTheInstall: storage may drop an earlier snapshot for the next one, so it gets no chunk until
// the log has been replaced on disk.
func TestSnapshotReceiver_WaitsForTheInstall(t *testing.T) {
	m := newMember(t, 3, protocol.State{}, nil)
	m.receiveSnapshot(20)
	m.receiveSnapshot(30)
	m.run(SnapshotReceiver)
	if m.Ready(SnapshotReceiver) {
		t.Fatal("the next snapshot would be stored before the first has replaced the log")
	}
	m.runAll(DiskWriter)
	m.run(SnapshotReceiver)
	m.runAll(DiskWriter)
	if got := m.Node().Snapshot().Index; got != 30 {
		t.Errorf("the snapshot is at %d, want 30", got)
	}
}

// TestJob_Errors: the driver gets the error of storage or of the state machine.
func TestJob_Errors(t *testing.T) {
	broken := errors.New("broken")
	fail := func(m *member, w Worker) {
		t.Helper()
		job := m.Begin(w)
		if job == nil {
			t.Fatalf("worker %d has no job", w)
		}
		m.err = broken
		if err := job.Run(context.Background()); !errors.Is(err, broken) {
			t.Errorf("%T: %v, want %v", job, err, broken)
		}
		m.err = nil
		m.finish(w, job) // leads to the next kind of job
	}
	m := newLeader(t, func(o *protocol.Options) { o.SnapshotEntries = 2 })
	m.propose(1)
	fail(m, DiskWriter)
	fail(m, Applier) // Apply
	fail(m, Applier) // TakeSnapshot
	fail(m, SnapshotWriter)

	m = newMember(t, 3, recovered(10), nil)
	m.store(10, []byte("data"))
	fail(m, Applier) // Restore
	m.receiveSnapshot(20)
	fail(m, SnapshotReceiver)
}
