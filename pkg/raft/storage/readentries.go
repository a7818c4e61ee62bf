package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"whitewater/pkg/raft/protocol"
)

// ReadEntries returns durable entries starting at index "first". It reads whole batches until it has "size" bytes of data, so the result
// can exceed that size by one batch. It returns no entries if the log ends before that index, and ErrCompacted if the log begins after it.
// It does not wait for Persist.
func (l *Log) ReadEntries(first protocol.Index, size int) ([]protocol.Entry, error) {
	var tried entryPlace
	for {
		from, end, log, ok := l.places.find(first)
		if first <= log.compacted.Index {
			return nil, fmt.Errorf("entry %[2]d: %[1]w, the log begins at %[3]d", ErrCompacted, first, log.compacted.Index+1)
		}
		if !ok {
			return nil, nil
		}
		r := &entryReader{log: log, next: first, size: size}
		err := l.scanEntries(r, from, end)
		// Compaction can remove a segment between find and scanEntries. In that case, look up the place again. If the place
		// stays the same, something else has removed the file.
		if !errors.Is(err, fs.ErrNotExist) {
			return r.found, err
		}
		if from == tried { // err is not wrapped, because fs.ErrNotExist tells callers that the entry was compacted
			return nil, l.dir.corrupt(logDir, 0, fmt.Errorf("a segment is missing: %v", err))
		}
		tried = from
	}
}

// scanEntries reads batches until r has enough, or until the end of the durable log.
func (l *Log) scanEntries(r *entryReader, from, end entryPlace) error {
	for offset := from.offset; from.segment <= end.segment && !r.done; from.segment++ {
		if err := l.scanSegment(r, place{l.directory, from.segment, offset}, end); err != nil {
			return err
		}
		offset = headerBytes
	}
	return nil
}

func (l *Log) scanSegment(r *entryReader, at place, end entryPlace) (err error) {
	h, err := l.dir.open(segmentName(at.segment))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	size := end.offset
	if at.segment != end.segment {
		if size, err = h.Size(); err != nil {
			return err
		}
	}
	for scan := newBatchScanner(h, at, size); !r.done; {
		batch, err := scan.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = decodeBatch(batch, r)
		}
		if err != nil {
			return l.dir.corrupt(h.name, scan.at.offset, err)
		}
		r.done = r.bytes >= r.size && len(r.found) > 0
	}
	return nil
}

// entryReader collects the log's entries, starting at index "next". It skips replaced entries, which the segments still contain.
type entryReader struct {
	log   termIndex
	next  protocol.Index
	size  int
	found []protocol.Entry
	bytes int
	done  bool
}

func (r *entryReader) addState(protocol.HardState) error { return nil }

func (r *entryReader) addBase(base) error { return nil }

func (r *entryReader) addEntry(e protocol.Entry) error {
	if e.Index != r.next || !r.log.holds(e.Position()) {
		return nil
	}
	r.found, r.next, r.bytes = append(r.found, e), r.next+1, r.bytes+len(e.Data)
	return nil
}
