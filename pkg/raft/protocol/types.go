package protocol

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
)

// Term numbers an election period (§5.1). Zero comes before the first election.
type Term uint64

// Index is a log position, counted from 1; zero comes before the first entry.
type Index uint64

// NodeID names a member of the cluster.
type NodeID string

// Position identifies an entry: two logs with the same position have the same entries up to there (§5.3, Log Matching).
type Position struct {
	Term  Term
	Index Index
}

func (p Position) String() string { return fmt.Sprintf("%d.%d", p.Term, p.Index) }

// atLeastAsUpToDateAs compares two logs by their last entries (§5.4.1).
func (p Position) atLeastAsUpToDateAs(q Position) bool {
	return p.Term > q.Term || p.Term == q.Term && p.Index >= q.Index
}

// EntryKind says what an entry contains. Its numbers are part of the wire and disk formats.
type EntryKind uint8

const (
	// EntryCommand carries a command of the state machine.
	EntryCommand EntryKind = iota
	// EntryNoop is empty. A new leader appends one, so that it can commit earlier entries (§8).
	EntryNoop
	// EntryConfiguration carries an encoded Configuration (§6).
	EntryConfiguration
)

func (k EntryKind) String() string {
	switch k {
	case EntryCommand:
		return "command"
	case EntryNoop:
		return "noop"
	case EntryConfiguration:
		return "configuration"
	}
	return fmt.Sprintf("EntryKind(%d)", uint8(k))
}

// Valid reports whether this version knows k.
func (k EntryKind) Valid() bool { return k <= EntryConfiguration }

// Entry is one log entry. Data must not be changed, so that it can be shared.
type Entry struct {
	Index Index
	Term  Term
	Kind  EntryKind
	Data  []byte
}

// Position returns the entry's position.
func (e Entry) Position() Position { return Position{Term: e.Term, Index: e.Index} }

// Checksum returns the CRC-32C of the kind (one byte), term and index (eight bytes each, big endian) and data. It is the same
// on every node.
func (e Entry) Checksum() uint32 {
	var head [17]byte
	head[0] = byte(e.Kind)
	binary.BigEndian.PutUint64(head[1:], uint64(e.Term))
	binary.BigEndian.PutUint64(head[9:], uint64(e.Index))
	table := crc32.MakeTable(crc32.Castagnoli)
	return crc32.Update(crc32.Checksum(head[:], table), table, e.Data)
}

// HardState is the persistent state beside the log (Figure 2).
type HardState struct {
	Term     Term   // currentTerm: latest term seen
	VotedFor NodeID // candidate that got this node's vote in Term; empty: none
}

// SnapshotMeta describes a snapshot: the state after the entry at Position (§7).
type SnapshotMeta struct {
	Position
	// Configuration is the encoded configuration at Position. It is empty for the cluster's initial configuration.
	Configuration string
	Size          int64  // bytes of the state machine's data
	Checksum      uint32 // CRC-32C over these bytes
}

// IsZero reports whether there is no snapshot.
func (m SnapshotMeta) IsZero() bool { return m.Index == 0 }

// State is what storage recovered. A node starts from it.
type State struct {
	HardState
	Snapshot SnapshotMeta // the newest; zero: none
	// Compacted is the position before the first entry. It is at or below the snapshot, because a part of the log is kept for
	// slow followers.
	Compacted Position
	Applied   Position // an entry that the state machine executed before the restart; zero: not known. See Node.Recommit
	// Older describes the first entries of the log, which storage has not loaded. It holds the last position of each of their terms.
	Older          []Position
	Configurations []Entry // the configuration entries in the part that Older describes
	Entries        []Entry // all entries after that part, without a gap
}

// Last returns the position of the last entry, or Compacted if the log has none.
func (s State) Last() Position {
	if n := len(s.Entries); n > 0 {
		return s.Entries[n-1].Position()
	}
	if n := len(s.Older); n > 0 {
		return s.Older[n-1]
	}
	return s.Compacted
}

// Persist is one batch of changes for storage. Batches are numbered from 1 without gaps. A batch is durable when it and all
// before it are. Its parts take effect in the order of the fields.
type Persist struct {
	Number    uint64
	HardState HardState // after this batch

	// Install, unless zero, replaces the whole log by a leader's snapshot that storage has received. The snapshot and the log
	// must change atomically.
	Install SnapshotMeta
	// Compact, unless zero, allows storage to drop the entries up to this position, now or later: a snapshot covers them.
	Compact Position
	// Entries have no gap. The first replaces the entry at its index and all after it.
	Entries []Entry
}
