package record

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/wire"
)

const version = 1

// head is the first line of a record.
type head struct {
	Version int       `json:"record"`
	Hash    string    `json:"decision_hash"` // random.Hash of the program that recorded
	Seed    uint64    `json:"seed"`
	At      time.Time `json:"at"`
	Fields  []string  `json:"fields,omitempty"` // see Options.Fields
}

// line is a line of a record after the first. Either Step or Decision is set.
type line struct {
	Offset   time.Duration `json:"offset"` // ns since the start of the session
	Step     *step         `json:"step,omitempty"`
	Decision *decision     `json:"decision,omitempty"`
}

type step struct {
	Cause   string        `json:"cause"`
	Changes chaos.Changes `json:"changes"`
}

// decision is a decision about a message, and what the message contained.
type decision struct {
	key
	fault.Outcome
	Fields map[string]uint64 `json:"fields,omitempty"`
}

// key identifies a decision in a record.
type key struct {
	Fault      string `json:"fault"`
	Generation uint64 `json:"life"` // see fault.Site
	Link       string `json:"link"`
	Kind       string `json:"kind"`
	Method     string `json:"method"`
	N          uint64 `json:"n"` // see fault.Ordinal
}

func (k key) String() string {
	return fmt.Sprintf("fault %s (%d) on %s, %s %s #%d", k.Fault, k.Generation, k.Link, k.Kind, k.Method, k.N)
}

func keyOf(d fault.Decision) key {
	f := d.Fault
	return key{Fault: f.Name, Generation: f.Generation, Link: f.Link, Kind: f.Kind, Method: d.Method, N: d.N}
}

// readFields reads fields of a body: whole numbers, booleans as 0 and 1, arrays as their lengths. Other fields are left out.
func readFields(names []string, body []byte) map[string]uint64 {
	var all map[string]uint64
	for _, name := range names {
		value, ok := wire.Field(body, name)
		if !ok {
			continue
		}
		n, ok := fieldNumber(value)
		if !ok {
			continue
		}
		if all == nil {
			all = make(map[string]uint64, len(names))
		}
		all[name] = n
	}
	return all
}

func fieldNumber(value []byte) (uint64, bool) {
	if n, ok := wire.Uint(value); ok {
		return n, true
	}
	if n, ok := wire.ArrayLen(value); ok {
		return uint64(n), true
	}
	b, ok := wire.Bool(value)
	if b {
		return 1, ok
	}
	return 0, ok
}

// writer writes a record.
type writer struct {
	start  time.Time
	fields []string

	mu  sync.Mutex // guards the fields below
	out *bufio.Writer
	err error // the first error; nothing is written after it
}

func newWriter(o Options, start time.Time) *writer {
	w := &writer{start: start, fields: o.Fields, out: bufio.NewWriterSize(o.Out, 64<<10)}
	w.write(head{version, random.Hash, o.Seed, start, o.Fields})
	w.flush()
	return w
}

func (w *writer) step(a chaos.Applied) {
	changes := make(chaos.Changes, 0, len(a.Changes))
	for i, c := range a.Changes {
		if isSource(c) {
			continue
		}
		if i < len(a.Results) {
			c = withAddress(c, a.Results[i])
		}
		changes = append(changes, c)
	}
	if len(changes) == 0 {
		return
	}
	w.write(line{Offset: a.At.Sub(w.start), Step: &step{a.Cause, changes}})
	w.flush()
}

// isSource reports whether c registers or removes a source. Such changes are not recorded, because the nodes have different PIDs in a
// replay. The program that starts the nodes must register them again.
func isSource(c chaos.Change) bool {
	switch c.(type) {
	case chaos.PutSource, chaos.RemoveSource:
		return true
	}
	return false
}

// withAddress returns c with the address that the link really listens at, so that a replay takes the same one.
func withAddress(c chaos.Change, result any) chaos.Change {
	p, ok := result.(chaos.Proxy)
	if !ok {
		return c
	}
	switch c := c.(type) {
	case chaos.Create:
		c.Listen = p.Listen
		return c
	case chaos.Update:
		if c.Listen != nil {
			c.Listen = &p.Listen
		}
		return c
	}
	return c
}

func (w *writer) decision(d fault.Decision) {
	w.write(line{Offset: time.Since(w.start), Decision: &decision{keyOf(d), d.Outcome, readFields(w.fields, d.Body)}})
}

func (w *writer) write(line any) {
	text, err := json.Marshal(line)
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.err != nil {
		return
	}
	if err == nil {
		_, err = w.out.Write(append(text, '\n'))
	}
	w.err = err
}

func (w *writer) flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.err == nil {
		w.err = w.out.Flush()
	}
}

// flushUntil writes out the buffer every second, so that a killed process loses only the lines of its last second.
func (w *writer) flushUntil(ctx context.Context) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			w.flush()
		}
	}
}

func (w *writer) close() error {
	w.flush()
	if w.err != nil {
		return fmt.Errorf("the record is incomplete: %w", w.err)
	}
	return nil
}
