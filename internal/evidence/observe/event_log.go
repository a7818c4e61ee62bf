package observe

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"whitewater/internal/base/plural"
	"whitewater/pkg/harness/record"
)

var (
	// ErrGap is returned for an event log in which an event is missing or out of order. Checks cannot rely on such a log.
	ErrGap = errors.New("gap in the event log")
	// ErrDamagedLine is returned for a damaged line that is not the last of its incarnation.
	ErrDamagedLine = errors.New("damaged line in the event log")
)

// ReadEvents returns all events of a node, over all its incarnations.
func ReadEvents(path string) ([]Event, error) {
	var events []Event
	if err := EachEvent(path, func(e Event) { events = append(events, e) }); err != nil {
		return nil, err
	}
	return events, nil
}

// EachEvent calls visit with each event of a node, in order. It keeps none of them.
func EachEvent(path string, visit func(Event)) error {
	file, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("open event log: %w", err)
	}
	if err = errors.Join(visitEvents(file, visit), file.Close()); err != nil {
		return fmt.Errorf("event log %s: %w", path, err)
	}
	return nil
}

func decodeEvents(r io.Reader) ([]Event, error) {
	var events []Event
	if err := visitEvents(r, func(e Event) { events = append(events, e) }); err != nil {
		return nil, err
	}
	return events, nil
}

func visitEvents(r io.Reader, visit func(Event)) error {
	var d decoder
	reader := record.NewReader(r)
	for {
		line, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("line %d: %w", d.lines+1, err)
		}
		event, ok, err := d.next(line)
		if err != nil {
			return err
		}
		if ok {
			visit(event)
		}
	}
}

// decoder decodes the lines of one event log in order, and verifies that none is missing.
type decoder struct {
	lines       int
	incarnation string
	seq         uint64          // Seq of the last event
	ended       map[string]bool // earlier incarnations
	damaged     int             // line number of the previous line if that line was damaged, else 0
}

// next decodes a line. For a damaged line ok is false; the next line must then start a new incarnation (a new process of the node).
func (d *decoder) next(line []byte) (e Event, ok bool, err error) {
	d.lines++
	e, err = decodeEvent(line)
	if err != nil {
		// A kill may have interrupted the write. Then the first event of the next incarnation can be on the same line.
		following, found := eventAfterDamage(line)
		if !found {
			if d.damaged != 0 {
				return Event{}, false, fmt.Errorf("line %d: %w", d.damaged, ErrDamagedLine)
			}
			d.damaged = d.lines
			return Event{}, false, nil
		}
		e = following
	}
	if d.damaged != 0 && e.Seq != 1 {
		return Event{}, false, fmt.Errorf("line %d: %w: its incarnation continues after it", d.damaged, ErrDamagedLine)
	}
	d.damaged = 0
	if err := d.continues(e); err != nil {
		return Event{}, false, fmt.Errorf("line %d: %w", d.lines, err)
	}
	return e, true, nil
}

// continues returns an error unless e is the next event of its incarnation, or the first one of a new incarnation.
func (d *decoder) continues(e Event) error {
	if e.Inc == d.incarnation && d.lines > 1 {
		if e.Seq != d.seq+1 {
			return fmt.Errorf("%w: event %d follows event %d in incarnation %q", ErrGap, e.Seq, d.seq, e.Inc)
		}
		d.seq = e.Seq
		return nil
	}
	if e.Seq != 1 {
		return fmt.Errorf("%w: incarnation %q begins with event %d", ErrGap, e.Inc, e.Seq)
	}
	if d.ended[e.Inc] {
		return fmt.Errorf("%w: incarnation %q continues after another one", ErrGap, e.Inc)
	}
	if d.ended == nil {
		d.ended = map[string]bool{}
	}
	d.ended[d.incarnation] = d.incarnation != ""
	d.incarnation, d.seq = e.Inc, 1
	return nil
}

func decodeEvent(line []byte) (Event, error) {
	e, plain := decodePlainEvent(line)
	if !plain {
		var other Event
		if err := other.UnmarshalJSON(line); err != nil {
			return Event{}, err
		}
		e = other
	}
	if e.Seq == 0 || e.Event == "" {
		return Event{}, errors.New("the event has no seq or no name")
	}
	switch e.Event {
	case EventAppend, EventCommit, EventApply:
		if e.First == 0 || e.Last < e.First || uint64(len(e.Entries)) != e.Last-e.First+1 {
			return Event{}, fmt.Errorf("%s of entries %d to %d has %s", e.Event, e.First, e.Last, plural.Count(len(e.Entries), "entry"))
		}
	case EventSnapshot, EventInstall:
		if e.Last == 0 || e.First > e.Last {
			return Event{}, fmt.Errorf("%s ends at entry %d, but the log begins after entry %d", e.Event, e.Last, e.First)
		}
	}
	return e, nil
}

// eventAfterDamage finds the first event of the next incarnation after an incomplete event on the same line.
func eventAfterDamage(line []byte) (Event, bool) {
	for from := 1; from < len(line); from++ {
		i := bytes.Index(line[from:], []byte(`{"`))
		if i < 0 {
			return Event{}, false
		}
		from += i
		if e, err := decodeEvent(line[from:]); err == nil && e.Seq == 1 {
			return e, true
		}
	}
	return Event{}, false
}
