package record

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/random"
)

// Record is a recorded run of a proxy, loaded for replay.
type Record struct {
	head      head
	steps     []line
	decisions map[key]decision
	torn      bool // the last line was incomplete, and is left out
}

// Seed returns the seed of the recorded run.
func (r *Record) Seed() uint64 { return r.head.Seed }

const (
	maxLineBytes = 4 << 20
	maxDecisions = 4_000_000
)

// Read reads a record. It leaves out an incomplete last line, which a killed process can leave behind.
func Read(from io.Reader) (*Record, error) {
	lines := bufio.NewReaderSize(from, 64<<10)
	r := &Record{decisions: make(map[key]decision)}
	for number := 1; ; number++ {
		text, err := readLine(lines)
		switch {
		case errors.Is(err, io.EOF) && number == 1:
			return nil, errors.New("line 1 is missing: --record did not write this file")
		case errors.Is(err, io.EOF):
			r.torn = len(text) > 0
			return r, nil
		case err == nil && number == 1:
			err = r.addHead(text)
		case err == nil:
			err = r.addLine(text)
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", number, err)
		}
	}
}

// readLine returns a complete line, or io.EOF with what is left.
func readLine(from *bufio.Reader) ([]byte, error) {
	var text []byte
	for {
		part, err := from.ReadSlice('\n')
		text = append(text, part...)
		switch {
		case len(text) > maxLineBytes:
			return nil, fmt.Errorf("it is longer than %d bytes", maxLineBytes)
		case !errors.Is(err, bufio.ErrBufferFull):
			return text, err
		}
	}
}

func (r *Record) addHead(text []byte) error {
	// Unmarshal goes on after a field of another type, which a newer version may have. So the version comes first.
	err := json.Unmarshal(text, &r.head)
	if r.head.Version > version {
		return fmt.Errorf("the record has version %d, and this program reads %d: replay it with the program that wrote it", r.head.Version, version)
	}
	if err != nil || r.head.Version != version {
		return errors.New("--record did not write this file")
	}
	if r.head.Hash != random.Hash {
		return fmt.Errorf("the decisions were made by the hash %q, and this program has %q: replay the record with the program that wrote it", r.head.Hash, random.Hash)
	}
	return nil
}

func (r *Record) addLine(text []byte) error {
	var l line
	if err := json.Unmarshal(text, &l); err != nil {
		return err
	}
	switch {
	case (l.Step == nil) == (l.Decision == nil):
		return errors.New("it is neither a step nor a decision")
	case l.Step != nil:
		r.steps = append(r.steps, l)
	case l.Decision.Draw < 0 || l.Decision.Draw >= 1:
		return fmt.Errorf("draw %v: must be at least 0 and less than 1", l.Decision.Draw)
	case len(l.Decision.Lags) > fault.MaxCopies:
		return fmt.Errorf("%d lags: at most %d are allowed", len(l.Decision.Lags), fault.MaxCopies)
	case l.Decision.Delay < 0 || slices.ContainsFunc(l.Decision.Lags, func(lag time.Duration) bool { return lag < 0 }):
		return fmt.Errorf("delay %v, lags %v: none may be negative", l.Decision.Delay, l.Decision.Lags)
	case len(r.decisions) >= maxDecisions:
		return fmt.Errorf("the record has more than %d decisions", maxDecisions)
	default:
		r.decisions[l.Decision.key] = *l.Decision
	}
	return nil
}
