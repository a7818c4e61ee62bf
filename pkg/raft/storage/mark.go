package storage

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"whitewater/pkg/raft/protocol"
)

const (
	markMagic = "WWRAFTMK"
	markBytes = 48
)

// mark says that the log is synced up to a place. Open uses it to distinguish damage from a torn write.
//
// It is written after each sync, and never synced itself. So it may be old or missing, but it never covers unsynced bytes. The
// zero mark says nothing.
type mark struct {
	segment uint64
	offset  int64
}

// covers reports whether the byte at offset of a segment is known to be synced.
func (m mark) covers(segment uint64, offset int64) bool {
	return m.segment > segment || m.segment == segment && m.offset > offset
}

func encodeMark(d directoryID, m mark) []byte {
	b := append(make([]byte, 0, markBytes), markMagic...)
	b = append(b, d[:]...)
	b = binary.BigEndian.AppendUint64(b, m.segment)
	b = binary.BigEndian.AppendUint64(b, uint64(m.offset))
	b = binary.BigEndian.AppendUint32(b, formatVersion)
	return binary.BigEndian.AppendUint32(b, checksum(0, b))
}

// parseMark returns false unless b begins with a valid mark of directory d. The error is ErrVersion, for an intact mark of a newer
// version. Magic, version and CRC stay in their places in all versions.
func parseMark(b []byte, d directoryID) (mark, bool, error) {
	if len(b) < markBytes || string(b[:8]) != markMagic || checksum(0, b[:44]) != binary.BigEndian.Uint32(b[44:]) {
		return mark{}, false, nil
	}
	switch version := binary.BigEndian.Uint32(b[40:]); {
	case version > formatVersion:
		return mark{}, false, versionError(uint64(version))
	case version < formatVersion || directoryID(b[8:24]) != d:
		return mark{}, false, nil
	}
	return mark{
		segment: binary.BigEndian.Uint64(b[24:]),
		offset:  int64(binary.BigEndian.Uint64(b[32:])),
	}, true, nil
}

// readMark reads the mark file, which holds the mark and then the position of an applied entry. Each of the two is zero if it is missing
// or invalid. The result "found" reports whether there was a valid mark.
func readMark(v *dataDir, d directoryID) (m mark, applied protocol.Position, found bool, err error) {
	h, err := v.open(markName)
	if errors.Is(err, fs.ErrNotExist) {
		return mark{}, applied, false, nil
	}
	if err != nil {
		return mark{}, applied, false, err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	b := make([]byte, markBytes+appliedBytes) // a newer version's file may be longer
	n, err := h.ReadAt(b, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return mark{}, applied, false, err
	}
	if m, found, err = parseMark(b[:n], d); err != nil {
		return mark{}, applied, false, fmt.Errorf("%s: %w", v.path(markName), err)
	}
	return m, parseApplied(b[min(n, markBytes):n], d), found, nil
}
