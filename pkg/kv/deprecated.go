package kv

import (
	"io"

	"whitewater/pkg/raft/protocol"
)

// View returns the last applied entry, and a function that writes the state at that entry.
//
// Deprecated: Use [Machine.Snapshot].
func (m *Machine) View() (at protocol.Position, write func(io.Writer) error) {
	v := m.view()
	return v.applied, v.write
}
