package kv

import (
	"context"
	"strings"
	"sync"

	"whitewater/pkg/raft/protocol"
)

// Machine is the replicated state machine. Only one goroutine at a time may call Apply, Snapshot and Restore. All other
// methods may be called from any goroutine.
type Machine struct {
	proposals proposals
	clock     logClock

	mu       sync.RWMutex // guards state
	state    state
	advanced *broadcast // sends after each Apply and Restore
	results  []Result   // results of the batch being applied; only Apply uses it
}

// NewMachine returns an empty state machine.
func NewMachine() *Machine {
	return &Machine{
		state:     state{sessions: newSessionTable()},
		proposals: newProposals(),
		advanced:  newBroadcast(),
	}
}

// Apply applies committed entries in log order. The first one must follow the last entry applied or restored. Apply keeps
// no reference to the entries. Errors: ErrBadCommand, ErrGap; the machine must not be used after them.
func (m *Machine) Apply(_ context.Context, entries []protocol.Entry) error {
	if err := m.applyAll(entries); err != nil {
		return err
	}
	m.advanced.send()
	for i, e := range entries {
		m.proposals.applied(e.Position(), m.results[i])
	}
	return nil
}

func (m *Machine) applyAll(entries []protocol.Entry) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.results = m.results[:0]
	for _, e := range entries {
		result, err := m.state.apply(e)
		if err != nil {
			return err
		}
		m.results = append(m.results, result)
	}
	m.clock.applied(m.state.now)
	return nil
}

// Applied returns the position of the last entry applied or restored.
func (m *Machine) Applied() protocol.Position {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.state.applied
}

// WaitApplied waits until the state contains the entry at index. If ctx ends first, it returns the context's cause.
func (m *Machine) WaitApplied(ctx context.Context, index protocol.Index) error {
	for {
		advanced := m.advanced.next()
		if m.Applied().Index >= index {
			return nil
		}
		select {
		case <-advanced:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// Item is one key with its value.
type Item struct {
	Key      string
	Value    []byte // read-only
	Revision protocol.Index
}

// Get returns a key, whether it exists, and the applied position of the state that was read.
func (m *Machine) Get(key string) (Item, bool, protocol.Position) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	r, ok := m.state.keys.get(key)
	return Item{Key: key, Value: r.value, Revision: r.revision}, ok, m.state.applied
}

// List returns up to limit keys that begin with prefix and are greater than "after", in byte order. It also returns whether
// there are more, and the applied position of the state that was read.
func (m *Machine) List(prefix, after string, limit int) (items []Item, more bool, at protocol.Position) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	m.state.keys.ascend(max(prefix, after), func(stored []byte, r record) bool {
		key := string(stored)
		if key == after && after != "" {
			return true
		}
		if !strings.HasPrefix(key, prefix) {
			return false
		}
		if len(items) == limit {
			more = true
			return false
		}
		items = append(items, Item{Key: key, Value: r.detached().value, Revision: r.revision})
		return true
	})
	return items, more, m.state.applied
}

// machineStats are the sizes of the state at one moment.
type machineStats struct {
	keys, sessions  int
	bytes           int64
	sessionsExpired uint64
}

func (m *Machine) stats() machineStats {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return machineStats{
		keys:            m.state.keys.count,
		sessions:        m.state.sessions.byID.Len(),
		bytes:           m.state.keys.bytes,
		sessionsExpired: m.state.sessions.expired,
	}
}
