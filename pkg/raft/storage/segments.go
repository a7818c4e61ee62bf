package storage

import "whitewater/pkg/raft/protocol"

// maxDropped is the maximum number of segments that one call of Persist removes, because freeing disk space takes time.
const maxDropped = 32

// closedSegment is any segment except the last.
type closedSegment struct {
	number uint64
	bytes  int64
	// live is the highest index in this segment or an earlier one, not counting entries that were replaced later.
	live protocol.Index
}

// closedSegments are in order, without gaps in their numbers.
type closedSegments []closedSegment

// cut lowers closedSegment.live after the entries at or above index were replaced.
func (c closedSegments) cut(index protocol.Index) {
	for i := len(c) - 1; i >= 0 && c[i].live >= index; i-- {
		c[i].live = index - 1
	}
}

// first returns the number of the first segment. last is the number of the segment that is open for writing.
func (c closedSegments) first(last uint64) uint64 { return last - uint64(len(c)) }

func (c closedSegments) bytes() int64 {
	sum := int64(0)
	for _, s := range c {
		sum += s.bytes
	}
	return sum
}

// drop removes up to limit of the oldest segments, if all their entries are compacted. The base record of the compaction, and
// the snapshot that it names, must be durable.
func (l *Log) drop(limit int) error {
	begins, names := l.terms.compacted.Index, []string(nil)
	for ; limit > 0 && begins > 0 && len(l.closed) > 0 && l.closed[0].live <= begins; limit-- {
		names = append(names, segmentName(l.closed[0].number))
		l.closed = l.closed[1:]
		l.places.dropped(l.closed.first(l.number))
	}
	return l.dir.remove(names...)
}

// FreeSpace removes segments that are not needed any more, and returns how many bytes the disk has left. It must not be called
// concurrently with Persist.
func (l *Log) FreeSpace() (int64, error) {
	l.disk.Lock()
	defer l.disk.Unlock()
	if l.err != nil {
		return 0, l.err
	}
	if err := l.drop(maxDropped); err != nil {
		return 0, l.fail(err)
	}
	free, err := l.dir.fs.Free(l.dir.root)
	l.dir.metrics.free(free)
	return free, err
}

// discard removes segments that were removed earlier and that a power loss restored.
func (l *Log) discard(numbers []uint64) error {
	var names []string
	for _, number := range numbers {
		names = append(names, segmentName(number))
		l.options.Logger.Info("remove a segment that a power loss restored", "file", l.dir.path(segmentName(number)))
	}
	return l.dir.remove(names...)
}
