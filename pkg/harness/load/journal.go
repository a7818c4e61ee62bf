package load

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"whitewater/pkg/harness/record"
)

// Counts counts operations by outcome.
type Counts struct {
	OK      int `json:"ok"`
	Failed  int `json:"failed"`
	Unknown int `json:"unknown"`
}

// Stats counts the finished operations. Final reads are not included.
type Stats struct {
	Total  Counts          `json:"total"`
	ByKind map[Kind]Counts `json:"by_kind"`
}

// journal records finished operations.
type journal struct {
	onDone func(Operation)
	record *record.Writer

	mu      sync.Mutex // guards the fields below
	history []Operation
	total   Counts
	byKind  map[Kind]Counts
	changed chan struct{} // closed and replaced with each operation
	err     error
}

func newJournal(o Options) journal {
	return journal{onDone: o.OnDone, record: record.NewWriter(o.Record), byKind: map[Kind]Counts{}, changed: make(chan struct{})}
}

func (j *journal) add(op Operation) {
	err := j.record.Write(op)
	j.note(op, err)
	if j.onDone != nil {
		j.onDone(op)
	}
}

func (j *journal) note(op Operation, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if err != nil && j.err == nil {
		j.err = fmt.Errorf("record operation %d: %w", op.ID, err)
	}
	j.history = append(j.history, op)
	if op.Final {
		return
	}
	j.total.count(op.Outcome)
	counts := j.byKind[op.Kind]
	counts.count(op.Outcome)
	j.byKind[op.Kind] = counts
	close(j.changed)
	j.changed = make(chan struct{})
}

func (c *Counts) count(o Outcome) {
	switch o {
	case OK:
		c.OK++
	case Failed:
		c.Failed++
	case Unknown:
		c.Unknown++
	}
}

func (j *journal) all() []Operation {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.history)
}

func (j *journal) stats() Stats {
	j.mu.Lock()
	defer j.mu.Unlock()
	return Stats{Total: j.total, ByKind: maps.Clone(j.byKind)}
}

func (j *journal) failure() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.err
}

// added returns what the set must contain: the acknowledged elements.
func (j *journal) added() []string {
	j.mu.Lock()
	defer j.mu.Unlock()
	var elements []string
	for _, op := range j.history {
		if op.Kind == Add && op.Outcome == OK {
			elements = append(elements, op.Input)
		}
	}
	return elements
}

// keys returns the keys of all operations, sorted.
func (j *journal) keys() []string {
	j.mu.Lock()
	defer j.mu.Unlock()
	seen := map[string]bool{}
	for _, op := range j.history {
		seen[op.Key] = true
	}
	delete(seen, "") // operations without a key have the key ""
	return slices.Sorted(maps.Keys(seen))
}

// awaitOK waits until n more operations have succeeded.
func (j *journal) awaitOK(ctx context.Context, n int) error {
	want := j.stats().Total.OK + n
	for {
		j.mu.Lock()
		changed := j.changed
		missing := want - j.total.OK
		j.mu.Unlock()
		if missing <= 0 {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("wait for successful operations: there were %d of %d: %w", n-missing, n, ctx.Err())
		}
	}
}
