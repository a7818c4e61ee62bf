package storage

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"whitewater/pkg/raft/protocol"
)

// keptBuffer is the maximum size of the encoding buffer that is kept between calls.
const keptBuffer = 4 << 20

// Log is an open data directory.
type Log struct {
	options Options
	dir     *dataDir
	lock    io.Closer

	// disk guards the log's files and the fields below. Persist and Close hold it during I/O.
	disk           sync.Mutex
	err            error // returned by all further calls of Persist; nil while the log works
	directory      directoryID
	mark           *handle
	applied        appliedRecord // has its own lock
	segment        *handle       // the last segment; the next write is at offset
	number         uint64
	offset         int64
	previousLength int64 // length of the previous segment
	nameUnsynced   bool  // the directory entry of segment is not durable yet
	closed         closedSegments
	terms          termIndex   // terms of all written entries, synced or not
	places         entryPlaces // has its own lock
	hard           protocol.HardState
	base           base // the newest base record, with reset always false
	buffer         []byte

	batchTarget int64 // smaller in tests

	snapshots *snapshots // has its own locks
}

// stats describes the size of a Log.
type stats struct {
	logBytes  int64 // total size of all segments
	segments  int
	compacted protocol.Position // the log begins after this entry; zero: at index 1
	lastIndex protocol.Index    // index of the last durable entry, or compacted.Index if there is none
}

func (l *Log) stats() stats {
	l.disk.Lock()
	defer l.disk.Unlock()
	return stats{l.logBytes(), len(l.closed) + 1, l.base.compacted, l.terms.last}
}

func (l *Log) logBytes() int64 { return l.closed.bytes() + l.offset }

// Persist makes the batches durable, in order, with one write and one fdatasync. More than 16 MiB of entries need several writes and syncs.
//
// When Persist returns nil, the batches survive a power loss. After an error, all later calls return the same error,
// and only the next Open finds out what is on disk. Persist does not keep the entries. It must not be called
// concurrently.
func (l *Log) Persist(batches ...protocol.Persist) error {
	l.disk.Lock()
	defer l.disk.Unlock()
	if l.err != nil {
		return l.err
	}
	start := time.Now()
	g, err := l.gather(batches)
	if err != nil {
		return l.fail(err)
	}
	if g.isEmpty(l.hard) {
		return nil
	}
	if err := l.write(g); err != nil {
		return l.fail(err)
	}
	l.dir.metrics.appended(len(g.entries), time.Since(start))
	return nil
}

// write makes a group durable, in several batches if it is large.
func (l *Log) write(g group) error {
	if g.install != nil || g.compact != nil && l.snapshots.scarce() {
		// The snapshot replaces the whole log, or the disk needs its space. Start a new segment, so that all older ones can be removed.
		if err := l.roll(); err != nil {
			return err
		}
	}
	for rest := g.entries; ; {
		n := batchPrefix(rest, l.batchTarget)
		b := batch{hard: &g.hard, entries: rest[:n]}
		if g.install != nil {
			b.bases = append(b.bases, *g.install)
			g.install = nil
		}
		rest = rest[n:]
		if len(rest) == 0 && g.compact != nil {
			b.bases = append(b.bases, *g.compact) // in the last batch, because it may compact entries of this group
		}
		if err := l.append(b); err != nil || len(rest) == 0 {
			return err
		}
	}
}

// batchPrefix returns how many of the entries fit into the next batch: up to target bytes, and at least one.
func batchPrefix(entries []protocol.Entry, target int64) int {
	size := int64(0)
	for i, e := range entries {
		if size += entrySize(e); i > 0 && size > target {
			return i
		}
	}
	return len(entries)
}

// append writes and syncs one batch.
func (l *Log) append(b batch) error {
	if l.offset > 0 && l.offset+batchSize(b) > l.options.SegmentBytes {
		if err := l.roll(); err != nil {
			return err
		}
	}
	hard, buf := *b.hard, l.buffer[:0]
	if l.offset == 0 {
		// The first batch repeats the hard state and the base record, so that the older segments can be removed.
		buf = appendHeader(buf, header{l.directory, l.number, l.terms.last + 1, l.previousLength})
		if l.base != (base{}) {
			b.bases = append([]base{l.base}, b.bases...)
		}
	} else if hard == l.hard {
		b.hard = nil
	}
	at := l.offset + int64(len(buf))
	buf = appendBatch(buf, place{l.directory, l.number, at}, b)
	if cap(buf) <= keptBuffer {
		l.buffer = buf
	}
	if err := l.dir.write(l.segment, buf, l.offset); err != nil {
		return err
	}
	l.offset += int64(len(buf))
	l.hard = hard
	l.updateAfterWrite(b, at)
	return l.syncBatch()
}

// updateAfterWrite updates the fields that describe the log after a batch was written at an offset of the segment.
func (l *Log) updateAfterWrite(b batch, at int64) {
	for _, base := range b.bases {
		if base.reset {
			l.closed.cut(1)
			l.terms.reset(base.compacted)
		}
		l.base = base
		l.base.reset = false
	}
	if len(b.entries) > 0 {
		l.closed.cut(b.entries[0].Index)
		l.places.wrote(b.entries[0].Index, l.number, at)
	}
	for _, e := range b.entries {
		l.terms.put(e.Position())
	}
	if to := l.base.compacted; to.Index > l.terms.compacted.Index {
		l.terms.compact(to)
	}
}

// syncBatch syncs what was written, and then writes the mark.
func (l *Log) syncBatch() error {
	if err := l.dir.sync(l.segment, l.offset); err != nil {
		return err
	}
	if l.nameUnsynced {
		if err := l.dir.syncDir(logDir); err != nil {
			return err
		}
		l.nameUnsynced = false
	}
	l.snapshots.setLog(&l.terms)
	l.places.synced(&l.terms, l.number, l.offset)
	if err := l.writeMark(); err != nil {
		return err
	}
	if err := l.drop(maxDropped); err != nil {
		return err
	}
	l.dir.metrics.holds(l.logBytes())
	return nil
}

func (l *Log) writeMark() error {
	return l.dir.write(l.mark, encodeMark(l.directory, mark{l.number, l.offset}), 0)
}

// roll begins the next segment. The previous one is synced already, because each batch was.
func (l *Log) roll() error {
	next, err := l.dir.create(segmentName(l.number + 1))
	if err != nil {
		return err
	}
	if err := l.segment.Close(); err != nil {
		return errors.Join(err, next.Close())
	}
	l.closed = append(l.closed, closedSegment{l.number, l.offset, l.terms.last})
	l.segment, l.number, l.previousLength, l.offset, l.nameUnsynced = next, l.number+1, l.offset, 0, true
	return nil
}

// fail records the error that all later calls of Persist return. The files stay unchanged: another write or sync could hide a loss of data.
func (l *Log) fail(cause error) error {
	l.err = fmt.Errorf("%w: %w; correct the cause and restart this process", ErrFailed, cause)
	l.options.Logger.Error("storage failed", "err", cause)
	return l.err
}

// Close waits for a running Persist and closes the data directory. Later calls of Persist return ErrClosed. If the log had already failed,
// Close and Persist return the error of that failure instead. A second Close does nothing.
func (l *Log) Close() error {
	l.disk.Lock()
	defer l.disk.Unlock()
	failed := l.err
	if errors.Is(failed, ErrClosed) {
		return nil
	}
	if failed == nil {
		l.err = ErrClosed
	}
	l.snapshots.close()
	return errors.Join(failed, l.release())
}

// release closes all open files. It releases the lock last.
func (l *Log) release() error {
	errs := []error{l.applied.close()}
	for _, h := range []*handle{l.segment, l.mark} {
		if h != nil {
			errs = append(errs, h.Close())
		}
	}
	if l.lock != nil {
		errs = append(errs, l.lock.Close())
	}
	l.segment, l.mark, l.lock = nil, nil, nil
	return errors.Join(errs...)
}
