package storage

import (
	"encoding/binary"
	"sync"

	"whitewater/pkg/raft/protocol"
)

// appliedBytes is the size of the applied record: index, term, CRC. The record is in the data directory's file "mark". It follows
// the mark record, which says how far the log is synced (see mark.go).
const appliedBytes = 20

// appliedRecord remembers which entry the state machine has executed last. Like the mark, it is never synced: it may be old
// or missing, but the entry that it names was committed.
type appliedRecord struct {
	mu   sync.Mutex // guards file
	file *handle    // nil: closed
}

// SetApplied stores the position of the last applied entry. The next Open returns this position or an older one in State.Applied. A write
// error is ignored: if the disk has failed, the next Persist reports it.
func (l *Log) SetApplied(at protocol.Position) {
	l.applied.mu.Lock()
	defer l.applied.mu.Unlock()
	if l.applied.file != nil {
		_ = l.dir.write(l.applied.file, encodeApplied(l.directory, at), markBytes)
	}
}

func (r *appliedRecord) close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.file == nil {
		return nil
	}
	err := r.file.Close()
	r.file = nil
	return err
}

func encodeApplied(d directoryID, at protocol.Position) []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, appliedBytes), uint64(at.Index))
	b = binary.BigEndian.AppendUint64(b, uint64(at.Term))
	return binary.BigEndian.AppendUint32(b, checksum(checksum(0, d[:]), b))
}

// parseApplied returns the zero position unless b is a valid record of directory d.
func parseApplied(b []byte, d directoryID) protocol.Position {
	if len(b) != appliedBytes || checksum(checksum(0, d[:]), b[:16]) != binary.BigEndian.Uint32(b[16:]) {
		return protocol.Position{}
	}
	return protocol.Position{Index: protocol.Index(binary.BigEndian.Uint64(b)), Term: protocol.Term(binary.BigEndian.Uint64(b[8:]))}
}
