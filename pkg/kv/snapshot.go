package kv

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"math"

	"github.com/tidwall/btree"

	"whitewater/pkg/raft/protocol"
)

// view is an immutable copy of the state. Copying takes constant time: the view and the state share memory until the state changes.
type view struct {
	applied  protocol.Position
	now      uint64
	keys     *keyTable
	sessions *btree.Map[uint64, session]
}

// Snapshot returns a function that writes the current state. That function may be called later, from any goroutine, while Apply goes on.
// Equal states give equal bytes on every node. The error is always nil.
func (m *Machine) Snapshot() (write func(io.Writer) error, err error) {
	return m.view().write, nil
}

// view returns an immutable copy of the state. It may be called from any goroutine.
func (m *Machine) view() view {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &m.state
	v := view{applied: s.applied, now: s.now, keys: s.keys.freeze(), sessions: s.sessions.byID.Copy()}
	return v
}

func (v view) write(w io.Writer) error {
	s := snapshotWriter{bufio.NewWriter(w)}
	s.WriteString(snapshotMagic)
	s.Write(binary.BigEndian.AppendUint32(nil, snapshotVersion))
	s.numbers(uint64(v.applied.Term), uint64(v.applied.Index), v.now, uint64(v.keys.count), uint64(v.sessions.Len()))
	v.keys.ascend("", func(key []byte, r record) bool {
		s.numbers(uint64(len(key)))
		s.Write(key)
		s.numbers(uint64(r.revision), uint64(len(r.value)))
		_, err := s.Write(r.value)
		return err == nil
	})
	v.sessions.Scan(func(_ uint64, one session) bool {
		s.session(one)
		return true
	})
	if err := s.Flush(); err != nil {
		return fmt.Errorf("write the state at %v: %w", v.applied, err)
	}
	return nil
}

// snapshotWriter writes the records of a snapshot. After an error it writes nothing more, and Flush returns the error.
type snapshotWriter struct{ *bufio.Writer }

func (s snapshotWriter) numbers(numbers ...uint64) {
	for _, n := range numbers {
		s.Write(binary.AppendUvarint(s.AvailableBuffer(), n))
	}
}

func (s snapshotWriter) session(one session) {
	s.numbers(one.id, one.ttl, one.deadline, one.last)
	if one.last == 0 {
		return
	}
	r := one.result
	s.Write(one.digest[:])
	s.numbers(uint64(r.Verdict), uint64(r.Position.Term), uint64(r.Position.Index), uint64(r.Revision))
}

// Restore replaces the state by a snapshot that was taken at the given position. It reads the whole snapshot first, so the state
// does not change if there is an error. Errors: ErrGap if the state is newer than the snapshot, or a *SnapshotError, which
// wraps the context's cause if ctx has ended.
func (m *Machine) Restore(ctx context.Context, at protocol.Position, data io.Reader) error {
	if applied := m.Applied(); at.Index < applied.Index {
		return fmt.Errorf("restore a snapshot at %v over the newer state at %v: %w", at, applied, ErrGap)
	}
	restored, err := readState(newSnapshotReader(ctx, data), at)
	if err != nil {
		return fmt.Errorf("restore the snapshot at %v: %w", at, err)
	}
	m.mu.Lock()
	restored.sessions.expired = m.state.sessions.expired // a metric of this process, not part of the state
	m.state = restored
	m.clock.applied(restored.now)
	m.mu.Unlock()
	m.advanced.send()
	m.proposals.covered(at.Index)
	return nil
}

// readState reads a state that view.write wrote. It rejects impossible values, such as a revision above the applied index.
func readState(b *snapshotReader, at protocol.Position) (state, error) {
	s := state{applied: at, sessions: newSessionTable()}
	b.number("term", uint64(at.Term), uint64(at.Term))
	b.number("index", uint64(at.Index), uint64(at.Index))
	s.now = b.number("log time", 0, math.MaxInt64)
	keys := b.number("number of keys", 0, uint64(at.Index))
	sessions := b.number("number of sessions", 0, uint64(at.Index))
	before := ""
	for ; keys > 0 && b.err == nil; keys-- {
		before = s.readKey(b, before)
	}
	var id uint64
	for ; sessions > 0 && b.err == nil; sessions-- {
		id = s.readSession(b, id)
	}
	b.end()
	return s, b.err
}

// readKey reads one key with its value and returns the key. Keys must be in ascending order.
func (s *state) readKey(b *snapshotReader, before string) string {
	start := b.offset
	key := string(b.bytes(b.number("length of a key", 1, MaxKeyBytes)))
	revision := protocol.Index(b.number("revision", 1, uint64(s.applied.Index)))
	value := b.bytes(b.number("length of a value", 0, MaxValueBytes))
	if key <= before {
		b.fail(start, "key %q follows key %q: keys must be in ascending order", key, before)
	}
	if b.err == nil {
		s.keys.set(key, record{value: value, revision: revision})
	}
	return key
}

// readSession reads one session and returns its id. Sessions must be in ascending order.
func (s *state) readSession(b *snapshotReader, before uint64) uint64 {
	applied := uint64(s.applied.Index)
	r := session{id: b.number("session", before+1, applied), ttl: b.number("time to live", 0, math.MaxInt64)}
	r.deadline = b.number("deadline", s.now, s.now+r.ttl)
	r.last = b.number("sequence", 0, math.MaxUint64)
	if r.last > 0 {
		copy(r.digest[:], b.bytes(uint64(len(r.digest))))
		r.result = Result{
			Verdict: Verdict(b.number("verdict", uint64(Done), uint64(TooLarge))),
			Position: protocol.Position{
				Term:  protocol.Term(b.number("term of a result", 0, uint64(s.applied.Term))),
				Index: protocol.Index(b.number("index of a result", r.id, applied)),
			},
			Revision: protocol.Index(b.number("revision of a result", 0, applied)),
			Replayed: true,
		}
	}
	if b.err == nil {
		s.sessions.put(r)
	}
	return r.id
}
