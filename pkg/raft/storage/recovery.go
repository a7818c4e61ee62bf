package storage

import (
	"errors"
	"fmt"
	"io"
	"log/slog"

	"whitewater/pkg/raft/protocol"
)

// recovery reads the log of a data directory. It changes nothing on disk; repair does that.
type recovery struct {
	dir       *dataDir
	logger    *slog.Logger
	directory directoryID
	mark      mark
	versions  Versions

	state  protocol.State // its log is filled in when recovery.read returns
	log    recoveredLog
	places *entryPlaces
	base   base   // the newest base record
	first  uint64 // number of the first segment that is read
	closed closedSegments
	tail   tail
	// reappeared lists the segments before a gap in the numbers. They had been removed, and a power loss restored them.
	reappeared []uint64
}

// tail describes the end of the last segment.
type tail struct {
	segment        *handle
	number         uint64
	first          protocol.Index // for the header, if the segment must be written again
	previousLength int64          // length of the previous segment; 0 for the first
	last           int64          // offset of the last whole batch; 0 for the first batch, which is rewritten with the header
	end            int64          // where the last whole batch ends; 0 if there is none
	size           int64          // size of the file; the bytes from end to size are torn
}

// read reads all segments. If it succeeds, r.tail has the last one open.
func (r *recovery) read() error {
	defer func() {
		r.state.Compacted = r.base.compacted
		r.log.fill(&r.state)
	}()
	numbers, err := r.segments()
	if err != nil {
		return err
	}
	r.first = numbers[0]
	for i, number := range numbers {
		err := r.readSegment(number, i == len(numbers)-1)
		if err != nil {
			return err
		}
	}
	if floor := r.log.floor(); floor > r.base.compacted.Index {
		why := fmt.Sprintf("the log begins after index %d, and must have all entries from index %d", floor, r.base.compacted.Index+1)
		return errors.Join(r.missing(r.first-1, why), r.tail.segment.Close())
	}
	r.log.terms.compacted = r.base.compacted // the header of a segment does not tell the term
	return nil
}

// segments returns the numbers of the segments after the last gap. It fails if the mark names a segment after the last one. recovery.read
// uses the base records to decide whether the earlier segments are needed.
func (r *recovery) segments() ([]uint64, error) {
	names, err := r.dir.fs.ReadDir(r.dir.path(logDir))
	if err != nil {
		return nil, err
	}
	var numbers []uint64
	for _, name := range names { // sorted by number, because all names have 16 digits
		number, ok := segmentNumber(name)
		if !ok {
			if !isTornCopy(name) {
				r.logger.Warn("ignored unknown file", "file", r.dir.path(logDir+"/"+name))
			}
			continue
		}
		if n := len(numbers); n > 0 && number != numbers[n-1]+1 {
			r.reappeared, numbers = append(r.reappeared, numbers...), nil
		}
		numbers = append(numbers, number)
	}
	if len(numbers) == 0 {
		return nil, r.missing(1, "every log begins with it")
	}
	if have := numbers[len(numbers)-1]; r.mark.segment > have {
		return nil, r.missing(have+1, fmt.Sprintf("segment %d has acknowledged entries", r.mark.segment))
	}
	return numbers, nil
}

func (r *recovery) missing(number uint64, why string) error {
	return r.dir.corrupt(segmentName(number), 0, fmt.Errorf("segment %d is missing, but %s", number, why))
}

func (r *recovery) readSegment(number uint64, last bool) (err error) {
	h, err := r.dir.open(segmentName(number))
	if err != nil {
		return err
	}
	defer func() {
		if err != nil || !last {
			err = errors.Join(err, h.Close())
		}
	}()
	size, err := h.Size()
	if err != nil {
		return err
	}
	if number != r.first { // the previous segment has no torn write
		r.closed = append(r.closed, closedSegment{number - 1, r.tail.size, r.log.terms.last})
	}
	r.tail = tail{segment: h, number: number, first: r.log.next(), previousLength: r.tail.size, size: size}
	bad, damage, err := r.readBatches()
	if err != nil {
		return err
	}
	if damage == nil && r.mark.segment == number && r.mark.offset > size {
		bad, damage = size, fmt.Errorf("the file ends, but it was synced up to offset %d", r.mark.offset)
	}
	if damage == nil {
		return nil
	}
	return r.classify(bad, damage, last)
}

// readBatches reads the segment in r.tail. If bytes do not verify, it returns their offset and the reason.
func (r *recovery) readBatches() (bad int64, damage, err error) {
	t := &r.tail
	if damage, err := r.readHeader(); damage != nil || err != nil {
		return 0, damage, err
	}
	s := newBatchScanner(t.segment, place{r.directory, t.number, headerBytes}, t.size)
	for {
		batch, err := s.next()
		switch {
		case errors.Is(err, io.EOF) && t.end > 0:
			return 0, nil, nil
		case errors.Is(err, io.EOF):
			return headerBytes, fmt.Errorf("first batch %w: the file ends after the header", errDamaged), nil
		case errors.Is(err, errDamaged):
			return s.at.offset, err, nil
		case err != nil:
			return 0, nil, err
		}
		switch err := r.take(batch, s.last); {
		case errors.Is(err, ErrVersion):
			return 0, nil, fmt.Errorf("%s: %w", r.dir.path(t.segment.name), err)
		case err != nil:
			return 0, nil, r.dir.corrupt(t.segment.name, s.last, err)
		}
		if t.last = s.last; t.end == 0 {
			t.last = 0 // the header was written together with the first batch
		}
		t.end = s.at.offset
	}
}

// readHeader compares the header of the segment in r.tail with its name and with the previous segment.
func (r *recovery) readHeader() (damage, err error) {
	t := &r.tail
	buf := make([]byte, min(headerBytes, t.size))
	if _, err := t.segment.ReadAt(buf, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, readError(t.segment.name, 0, err)
	}
	got, err := parseHeader(buf)
	if errors.Is(err, errDamaged) {
		return err, nil
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.dir.path(t.segment.name), err)
	}
	if t.number == r.first && t.number > 1 && got.first > 0 { // the previous segment was removed, so only this header describes it
		t.first, t.previousLength = got.first, got.previous
		r.log.reset(protocol.Position{Index: got.first - 1})
	}
	if want := (header{r.directory, t.number, t.first, t.previousLength}); got != want {
		return nil, r.dir.corrupt(t.segment.name, 0, fmt.Errorf(
			"header has segment %d, directory %v, first index %d, previous length %d; expected %d, %v, %d, %d",
			got.segment, got.directory, got.first, got.previous, want.segment, want.directory, want.first, want.previous))
	}
	return nil, nil
}

// classify decides whether bytes that do not verify are damage, which it returns as an error, or a torn write. The bytes count as torn only
// if they belong to the last write and are not known to be synced.
func (r *recovery) classify(bad int64, damage error, last bool) error {
	t := &r.tail
	name := t.segment.name
	switch {
	case !last:
		return r.dir.corrupt(name, bad, fmt.Errorf("%w (and another segment follows)", damage))
	case r.mark.covers(t.number, bad):
		return r.dir.corrupt(name, bad, fmt.Errorf("%w (and it was synced up to offset %d)", damage, r.mark.offset))
	case t.number == r.first && t.end == 0:
		return r.dir.corrupt(name, bad, fmt.Errorf("%w (and it was synced, because the previous segment is removed)", damage))
	}
	from := place{r.directory, t.number, max(bad, headerBytes)}
	offset, found, err := findBatch(t.segment, from, t.size)
	if err != nil {
		return err
	}
	if found {
		return r.dir.corrupt(name, bad, fmt.Errorf("%w (and a whole batch follows at offset %d)", damage, offset))
	}
	return nil
}

// replay applies the records of one batch to the recovered state.
type replay struct {
	*recovery
	hasState bool
	first    protocol.Index // index of the batch's first entry; 0: it has none
}

// take applies a verified batch to the recovered state. offset is where the batch begins in its segment.
func (r *recovery) take(batch []byte, offset int64) error {
	p := replay{recovery: r}
	if err := decodeBatch(batch, &p); err != nil {
		return err
	}
	if r.tail.end == 0 && !p.hasState {
		return errors.New("the first batch of the segment has no hard state")
	}
	if p.first > 0 {
		r.places.wrote(p.first, r.tail.number, offset)
	}
	if err := r.trim(); err != nil {
		return err
	}
	r.log.release()
	return nil
}

func (p *replay) addState(h protocol.HardState) error {
	p.state.HardState, p.hasState = h, true
	return nil
}

func (p *replay) addBase(b base) error {
	if b.compacted.Index < p.base.compacted.Index || b.snapshot.Index < b.compacted.Index {
		return fmt.Errorf("base record is older than the previous one: compacted up to %v with a snapshot at %v, after %v",
			b.compacted, b.snapshot.Position, p.base.compacted)
	}
	p.base = b
	if b.reset {
		p.log.reset(b.compacted)
		p.closed.cut(1)
	}
	return nil
}

func (p *replay) addEntry(e protocol.Entry) error {
	next := p.log.next()
	if e.Index <= p.base.compacted.Index && e.Index <= p.log.floor() || e.Index == 0 || e.Index > next {
		return fmt.Errorf("entry %v is out of sequence: index %d comes next", e.Position(), next)
	}
	if e.Kind == protocol.EntryCommand {
		if err := p.versions.CheckCommand(e.Data); err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
	}
	p.closed.cut(e.Index)
	p.log.put(e) // e may replace entries of removed segments; the recovered log then begins at e
	if p.first == 0 {
		p.first = e.Index
	}
	return nil
}

// trim removes the entries that the last batch has compacted.
func (r *recovery) trim() error {
	to := r.base.compacted
	if to.Index <= r.log.floor() {
		return nil
	}
	if last := r.log.terms.last; to.Index > last {
		return fmt.Errorf("base record compacts up to %v, but the log ends at index %d", to, last)
	}
	if !r.log.terms.holds(to) {
		return fmt.Errorf("base record compacts up to %v, but the log has an entry of another term there", to)
	}
	r.log.compact(to)
	return nil
}
