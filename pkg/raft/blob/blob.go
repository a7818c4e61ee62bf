package blob

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"slices"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// ErrForeign means that the saved state was not written by a Disk, or that state and snapshot were not saved together.
var ErrForeign = errors.New("the saved bytes are not a replica's state")

// Persister stores the last saved state and snapshot. The Persister and the Disk share the slices, so neither may modify them.
type Persister interface {
	// Save replaces both atomically: after a crash both are the new ones, or both are the old ones.
	Save(state, snapshot []byte)
	ReadRaftState() []byte // empty for a new node
	ReadSnapshot() []byte
}

// Disk implements raft.Storage and raft.Snapshots.
type Disk struct {
	persister Persister

	// mutex guards the fields below. It is a channel because Save may wait for a simulated clock (testing/synctest),
	// which stands still while a goroutine waits for a sync.Mutex.
	mutex    chan struct{}
	state    protocol.State
	snapshot []byte
	received map[protocol.Position][]byte // snapshots from leaders that are not installed yet
}

// Open returns the state that persister has saved. The error wraps ErrForeign.
func Open(persister Persister) (*Disk, protocol.State, error) {
	state, err := decode(persister.ReadRaftState())
	if err != nil {
		return nil, protocol.State{}, err
	}
	d := &Disk{
		persister: persister, mutex: make(chan struct{}, 1),
		state: state, snapshot: persister.ReadSnapshot(), received: map[protocol.Position][]byte{},
	}
	if !state.Snapshot.IsZero() && !whole(state.Snapshot, d.snapshot) {
		return nil, protocol.State{}, fmt.Errorf("%w: the saved snapshot is not the one that the state describes, at %v", ErrForeign, state.Snapshot.Position)
	}
	state.Entries = slices.Clone(state.Entries)
	return d, state, nil
}

func (d *Disk) lock() (unlock func()) {
	d.mutex <- struct{}{}
	return func() { <-d.mutex }
}

// Persist implements raft.Storage.
func (d *Disk) Persist(batches ...protocol.Persist) error {
	defer d.lock()()
	for _, b := range batches {
		d.state.HardState = b.HardState
		if at := b.Install.Position; !b.Install.IsZero() {
			d.replaceLog(b.Install, nil, d.received[at])
		}
		if len(b.Entries) > 0 {
			kept := b.Entries[0].Index - d.state.Compacted.Index - 1
			d.state.Entries = append(d.state.Entries[:kept], b.Entries...)
		}
	}
	d.persister.Save(encode(d.state), d.snapshot)
	return nil
}

// replaceLog replaces the log by a snapshot and the entries after it. It drops received snapshots that are not newer.
func (d *Disk) replaceLog(meta protocol.SnapshotMeta, entries []protocol.Entry, snapshot []byte) {
	d.state.Snapshot, d.state.Compacted, d.state.Entries, d.snapshot = meta, meta.Position, entries, snapshot
	maps.DeleteFunc(d.received, func(at protocol.Position, _ []byte) bool { return at.Index <= meta.Index })
}

// SaveSnapshot implements raft.Snapshots.
func (d *Disk) SaveSnapshot(meta protocol.SnapshotMeta, write func(io.Writer) error) (protocol.SnapshotMeta, error) {
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return meta, err
	}
	meta.Size, meta.Checksum = int64(data.Len()), sum(data.Bytes())
	defer d.lock()()
	if last := d.state.Compacted.Index; meta.Index > last { // otherwise a leader's snapshot was installed meanwhile
		d.replaceLog(meta, d.state.Entries[meta.Index-last:], data.Bytes())
		d.persister.Save(encode(d.state), d.snapshot)
	}
	return meta, nil
}

// ReceiveSnapshot implements raft.Snapshots. The received data becomes durable when the snapshot is installed.
func (d *Disk) ReceiveSnapshot(meta protocol.SnapshotMeta, offset int64, data []byte) (int64, bool, error) {
	defer d.lock()()
	got := d.received[meta.Position]
	if offset == int64(len(got)) {
		got = append(got, data...)
	}
	if int64(len(got)) >= meta.Size && !whole(meta, got) {
		got = nil // the chunks came from two leaders, whose snapshots may differ in their bytes: start again
	}
	d.received[meta.Position] = got
	return int64(len(got)), whole(meta, got), nil
}

// OpenSnapshot implements raft.Snapshots.
func (d *Disk) OpenSnapshot(meta protocol.SnapshotMeta) (raft.SnapshotReader, error) {
	defer d.lock()()
	if meta != d.state.Snapshot {
		return nil, fmt.Errorf("snapshot at %v: %w", meta.Position, fs.ErrNotExist)
	}
	return reader{bytes.NewReader(d.snapshot)}, nil
}

// reader adds Close to bytes.Reader.
type reader struct{ *bytes.Reader }

func (reader) Close() error { return nil }

func sum(data []byte) uint32 { return crc32.Checksum(data, crc32.MakeTable(crc32.Castagnoli)) }

// whole reports whether data is the snapshot that meta describes.
func whole(meta protocol.SnapshotMeta, data []byte) bool {
	return int64(len(data)) == meta.Size && sum(data) == meta.Checksum
}

func encode(s protocol.State) []byte {
	var meta []byte
	if !s.Snapshot.IsZero() {
		meta, _ = json.Marshal(s.Snapshot) // has only numbers and strings, so it cannot fail
	}
	state := make([]byte, 0, 128+32*len(s.Entries))
	state = appendRecord(state, protocol.Entry{Term: s.Term, Data: []byte(s.VotedFor)})
	state = appendRecord(state, protocol.Entry{Data: meta})
	for _, e := range s.Entries {
		state = appendRecord(state, e)
	}
	return state
}

func appendRecord(to []byte, e protocol.Entry) []byte {
	for _, number := range []uint64{uint64(e.Term), uint64(e.Kind), uint64(len(e.Data))} {
		to = binary.AppendUvarint(to, number)
	}
	return append(to, e.Data...)
}

func decode(state []byte) (s protocol.State, err error) {
	for number := 0; len(state) > 0; number++ {
		var e protocol.Entry
		if e, state, err = cutRecord(state); err != nil {
			return protocol.State{}, fmt.Errorf("%w: record %d: %w", ErrForeign, number, err)
		}
		switch number {
		case 0:
			s.HardState = protocol.HardState{Term: e.Term, VotedFor: protocol.NodeID(e.Data)}
		case 1:
			if len(e.Data) == 0 {
				continue
			}
			if err := json.Unmarshal(e.Data, &s.Snapshot); err != nil || s.Snapshot.IsZero() {
				return protocol.State{}, fmt.Errorf("%w: record 1 does not describe a snapshot: %q", ErrForeign, e.Data)
			}
			s.Compacted = s.Snapshot.Position
		default:
			e.Index = s.Compacted.Index + protocol.Index(len(s.Entries)) + 1
			s.Entries = append(s.Entries, e)
		}
	}
	return s, nil
}

// cutRecord returns the first record of state and the bytes after it.
func cutRecord(state []byte) (protocol.Entry, []byte, error) {
	var numbers [3]uint64
	for i := range numbers {
		number, size := binary.Uvarint(state)
		if size <= 0 {
			return protocol.Entry{}, nil, io.ErrUnexpectedEOF
		}
		numbers[i], state = number, state[size:]
	}
	e := protocol.Entry{Term: protocol.Term(numbers[0]), Kind: protocol.EntryKind(numbers[1])}
	if numbers[2] > uint64(len(state)) {
		return protocol.Entry{}, nil, io.ErrUnexpectedEOF
	}
	if e.Data = state[:numbers[2]:numbers[2]]; !e.Kind.Valid() || uint64(e.Kind) != numbers[1] {
		return protocol.Entry{}, nil, fmt.Errorf("unknown kind %d", numbers[1])
	}
	return e, state[numbers[2]:], nil
}
