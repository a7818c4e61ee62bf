package engine

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// member is an Engine with everything that it works with in memory. The tests drive it by hand.
type member struct {
	*Engine
	t   *testing.T
	now time.Time

	batch     uint64   // number of the last batch that was saved
	syncs     []int    // how many batches each Storage.Persist saved
	machine   []string // the calls of the state machine, for example "apply 1-3"
	snapshots map[protocol.Index][]byte
	view      string // the data of a snapshot
	full      bool   // no snapshot can be stored
	free      int64  // bytes left on the disk
	opened    int    // snapshots that are open
	err       error  // returned by every call to storage and to the state machine
}

// newMember starts a member of a cluster of size, with small snapshots.
func newMember(t *testing.T, size int, state protocol.State, change func(*protocol.Options)) *member {
	t.Helper()
	m := &member{t: t, now: time.Unix(0, 0), snapshots: map[protocol.Index][]byte{}, view: "view"}
	options := protocol.Options{ID: "n1", Rand: rand.New(rand.NewPCG(1, 1)), SnapshotEntries: -1, SnapshotKeep: -1}
	for i := range size {
		options.Members = append(options.Members, protocol.NodeID(fmt.Sprintf("n%d", i+1)))
	}
	if change != nil {
		change(&options)
	}
	parts := Parts{State: state, Storage: m, Snapshots: m, StateMachine: m}
	if options.MinFreeBytes > 0 {
		parts.Log, m.free = m, 1<<40
	}
	e, err := New(options, parts, m.now)
	if err != nil {
		t.Fatal(err)
	}
	m.Engine = e
	return m
}

// newLeader returns the leader of a cluster of one. It has applied the no-op of its term, entry 1.
func newLeader(t *testing.T, change func(*protocol.Options)) *member {
	t.Helper()
	m := newMember(t, 1, protocol.State{}, change)
	m.now = m.Node().Deadline()
	m.Step(m.now, (*protocol.Node).Tick)
	m.runAll(DiskWriter, Applier)
	if m.Node().Role() != protocol.Leader || m.Node().AppliedIndex() != 1 {
		t.Fatalf("a %v has applied %d entries, want a leader and 1", m.Node().Role(), m.Node().AppliedIndex())
	}
	m.syncs, m.machine = nil, nil
	return m
}

// propose appends one batch of a single command each time.
func (m *member) propose(times int) {
	m.t.Helper()
	for range times {
		m.Step(m.now, func(n *protocol.Node, now time.Time) protocol.Output {
			_, out, err := n.Propose(now, []byte("x"))
			if err != nil {
				m.t.Fatal(err)
			}
			return out
		})
	}
}

// run does one job of a worker from Begin to Finish.
func (m *member) run(w Worker) Job {
	m.t.Helper()
	job := m.Begin(w)
	if job == nil {
		m.t.Fatalf("worker %d has no job", w)
	}
	m.finish(w, job)
	return job
}

func (m *member) finish(w Worker, job Job) {
	m.t.Helper()
	if err := job.Run(context.Background()); err != nil {
		m.t.Fatal(err)
	}
	if out := m.Finish(m.now, w); out.Err != nil {
		m.t.Fatal(out.Err)
	}
}

// runAll runs the workers until none of them has a job.
func (m *member) runAll(workers ...Worker) {
	m.t.Helper()
	for range 100 {
		i := slices.IndexFunc(workers, m.Ready)
		if i < 0 {
			return
		}
		m.run(workers[i])
	}
	m.t.Fatal("the workers have jobs without end")
}

// receiveSnapshot gives the member a whole snapshot of a leader in one chunk.
func (m *member) receiveSnapshot(index protocol.Index) {
	m.Step(m.now, func(n *protocol.Node, now time.Time) protocol.Output {
		return n.Receive(now, protocol.Message{From: "n2", To: "n1", RequestID: uint64(index), Body: protocol.InstallSnapshotRequest{
			Term: 1, LeaderID: "n2", LastIncludedIndex: index, LastIncludedTerm: 1, Size: 4, Data: []byte("data"), Done: true,
		}})
	})
}

// Persist implements Storage. The batches must come in order.
func (m *member) Persist(batches ...protocol.Persist) error {
	if m.err != nil {
		return m.err
	}
	for _, b := range batches {
		if m.batch++; b.Number != m.batch {
			m.t.Errorf("storage got batch %d, want %d", b.Number, m.batch)
		}
	}
	m.syncs = append(m.syncs, len(batches))
	return nil
}

// ReadEntries implements Log. The logs of these tests fit in memory.
func (m *member) ReadEntries(first protocol.Index, _ int) ([]protocol.Entry, error) {
	return nil, fmt.Errorf("entry %d was read from the disk", first)
}

// FreeSpace implements Log.
func (m *member) FreeSpace() (int64, error) { return m.free, m.err }

// Apply implements StateMachine.
func (m *member) Apply(_ context.Context, entries []protocol.Entry) error {
	m.machine = append(m.machine, fmt.Sprintf("apply %d-%d", entries[0].Index, entries[len(entries)-1].Index))
	return m.err
}

// Snapshot implements StateMachine.
func (m *member) Snapshot() (func(io.Writer) error, error) {
	m.machine = append(m.machine, "snapshot")
	return func(w io.Writer) error { _, err := io.WriteString(w, m.view); return err }, m.err
}

// Restore implements StateMachine.
func (m *member) Restore(_ context.Context, at protocol.Position, snapshot io.Reader) error {
	data, err := io.ReadAll(snapshot)
	if err != nil {
		return err
	}
	m.machine = append(m.machine, fmt.Sprintf("restore %v %s", at, data))
	return m.err
}

// SaveSnapshot implements Snapshots.
func (m *member) SaveSnapshot(at protocol.SnapshotMeta, write func(io.Writer) error) (protocol.SnapshotMeta, error) {
	if m.full {
		return at, fmt.Errorf("write: %w", syscall.ENOSPC)
	}
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return at, err
	}
	m.store(at.Index, data.Bytes())
	at.Size = int64(data.Len())
	return at, m.err
}

// ReceiveSnapshot implements Snapshots. It takes whole snapshots only.
func (m *member) ReceiveSnapshot(meta protocol.SnapshotMeta, _ int64, data []byte) (int64, bool, error) {
	m.store(meta.Index, data)
	return meta.Size, true, m.err
}

// store replaces all snapshots by a new one.
func (m *member) store(index protocol.Index, data []byte) {
	clear(m.snapshots)
	m.snapshots[index] = data
}

// OpenSnapshot implements Snapshots.
func (m *member) OpenSnapshot(meta protocol.SnapshotMeta) (SnapshotReader, error) {
	data, ok := m.snapshots[meta.Index]
	if !ok {
		return nil, fs.ErrNotExist
	}
	m.opened++
	return &openSnapshot{bytes.NewReader(data), m}, m.err
}

// openSnapshot can be read until it is closed.
type openSnapshot struct {
	*bytes.Reader
	member *member
}

func (s *openSnapshot) Close() error {
	s.member.opened--
	s.Reader = bytes.NewReader(nil)
	return nil
}
