package node

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"reflect"
	"sync"
	"sync/atomic"
	"time"
)

// service applies the commands and snapshots that Raft delivers. It answers each request once the request's command is applied.
type service struct {
	raft      Raft
	log       *events
	past      *past
	traffic   *traffic
	name      string
	members   []string
	started   time.Time
	every     int // entries between two snapshots
	requests  atomic.Uint64
	committed atomic.Int64 // index of the last entry that was applied

	store       *store         // only the goroutine that reads applyCh uses it
	snapshotted int            // index of the last entry in the newest snapshot
	sums        map[int]uint32 // checksum of each entry applied since that snapshot, by index
	unknown     bool           // the persister has a snapshot in a form of Raft's own, and nothing has been applied since the start

	mu      sync.Mutex // guards the map below; never held during a call into Raft
	waiting map[string]chan result
}

func newService(log *events, past *past, name string, snapshots int) *service {
	return &service{
		log: log, past: past, name: name, started: time.Now(), every: snapshots,
		store: newStore(), sums: map[int]uint32{}, waiting: map[string]chan result{},
	}
}

// join tells the service the members of its cluster, and how their calls appear on the wire.
func (s *service) join(members []string, calls map[string]Call) {
	s.members = members
	s.traffic = newTraffic(newLeadership(s.name, s.log, s.past.noteService), members, calls)
}

// message is a lab's ApplyMsg.
type message struct {
	CommandValid  bool
	Command       any
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

// readMessage copies the fields of an ApplyMsg, whose type differs from year to year.
func readMessage(applyMsg any) (m message) {
	from, to := reflect.ValueOf(applyMsg), reflect.ValueOf(&m).Elem()
	for i := range to.NumField() {
		if field := from.FieldByName(to.Type().Field(i).Name); field.IsValid() && field.Type().AssignableTo(to.Field(i).Type()) {
			to.Field(i).Set(field)
		}
	}
	return m
}

// receive applies one ApplyMsg: a snapshot or a committed command.
func (s *service) receive(m message) {
	switch {
	case m.SnapshotValid:
		s.past.keep(m.Snapshot)
		if old, ok := s.raft.(installer); !ok || old.CondInstallSnapshot(m.SnapshotTerm, m.SnapshotIndex, m.Snapshot) {
			s.restore(m.Snapshot)
			if got := s.applied(); got != m.SnapshotIndex {
				fail("Raft delivered a snapshot with SnapshotIndex %d, but it ends at entry %d", m.SnapshotIndex, got)
			}
		}
	case m.CommandValid:
		s.apply(m.CommandIndex, m.Command)
	}
}

func (s *service) applied() int { return int(s.committed.Load()) }

// resume restores the snapshot that Raft has saved before a restart. The lab's tests of 2021 do not read the persister, so Raft may keep
// the snapshot inside other data, in either part of it.
func (s *service) resume(state, snap []byte) error {
	if len(state)+len(snap) == 0 && s.past.served() {
		return errors.New("nothing was saved: this node has led or applied commands, but the persister is empty after the restart. " +
			"persist() must save the term, the vote and the log whenever they change")
	}
	if data := newestSnapshotIn(snap, state); data != nil {
		s.restore(data)
	} else {
		s.unknown = len(snap) > 0
	}
	return nil
}

// restore replaces the state by a snapshot.
func (s *service) restore(data []byte) {
	snap, err := decodeSnapshot(data)
	if err != nil {
		fail("Raft delivered a snapshot that this node did not make: %v", err)
	}
	s.log.write(event{Event: "install", Last: snap.Index})
	s.store, s.snapshotted, s.sums, s.unknown = snap.Store, snap.Index, map[int]uint32{}, false
	s.committed.Store(int64(snap.Index))
}

func (s *service) apply(index int, entry any) {
	sum := crc32.Checksum(fmt.Appendf(nil, "%d %T %v", index, entry, entry), crc32.MakeTable(crc32.Castagnoli))
	if s.unknown { // the first command shows where Raft's snapshot ends
		if data := s.past.snapshotAt(index - 1); data != nil {
			s.restore(data)
		}
		s.unknown = false
	}
	s.past.noteService()
	if index <= s.applied() { // the lab allows Raft to deliver an entry again
		if before, known := s.sums[index]; known && before != sum {
			fail("Raft applied entry %d twice, with different commands", index)
		}
		return
	}
	if s.applied() == 0 && index > 1 && s.past.snapshotAt(index-1) != nil {
		fail("Raft continued with entry %d after a restart, but the persister does not have the snapshot of the entries before it: every save must keep the snapshot", index)
	}
	if index != s.applied()+1 {
		fail("Raft applied entry %d directly after entry %d: it must apply all entries in order", index, s.applied())
	}
	s.sums[index] = sum
	s.log.write(event{Event: "apply", First: index, Last: index, Entries: [][2]uint64{{0, uint64(sum)}}})
	c, ok := decodeCommand(entry)
	var r result
	if ok {
		r = s.store.apply(index, c)
	}
	s.committed.Store(int64(index))
	if ok {
		s.answer(c.ID, r)
	}
	if index-s.snapshotted >= s.every {
		s.snapshotted, s.sums = index, map[int]uint32{}
		data, err := (&snapshot{Index: index, Store: s.store}).encode()
		if err != nil {
			fail("encode a snapshot: %v", err)
		}
		s.past.keep(data)
		s.raft.Snapshot(index, data)
	}
}

func (s *service) answer(id string, r result) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if waits, ok := s.waiting[id]; ok {
		waits <- r
		delete(s.waiting, id)
	}
}

// propose gives a command to Raft and returns its result once it is applied. "leads" is false if Raft rejects the command because this node
// is not the leader.
func (s *service) propose(ctx context.Context, c command) (r result, term int, leads bool, err error) {
	c.ID = fmt.Sprintf("%s-%s-%d", s.name, s.log.inc, s.requests.Add(1))
	applied := make(chan result, 1)
	s.mu.Lock()
	s.waiting[c.ID] = applied
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.waiting, c.ID)
	}()
	if _, term, leads = s.raft.Start(c.encode()); !leads {
		return result{}, term, false, nil
	}
	select {
	case r := <-applied:
		return r, term, true, nil
	case <-ctx.Done():
		return result{}, term, true, ctx.Err()
	}
}
