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

// Stats counts the finished operations. The setup and the final reads are not included.
type Stats struct {
	Total  Counts          `json:"total"`
	ByKind map[Kind]Counts `json:"by_kind"`
}

// journal records finished operations.
type journal struct {
	onDone func(Operation)
	record *record.Writer
	forget bool

	mu      sync.Mutex // guards the fields below
	history []Operation
	final   FinalReader // nil: none
	total   Counts
	byKind  map[Kind]Counts
	changed chan struct{} // closed when total.OK reaches wakeAt; nil: nobody waits
	wakeAt  int
	err     error
}

func newJournal(o Options) journal {
	return journal{onDone: o.OnDone, record: record.NewWriter(o.Record), forget: o.Forget, final: o.Workload.Final, byKind: map[Kind]Counts{}}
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
	if !j.forget {
		j.history = append(j.history, op)
	}
	if j.final != nil && !op.Final {
		j.final.Observe(op)
	}
	if op.Final || op.Setup {
		return
	}
	j.total.count(op.Outcome)
	counts := j.byKind[op.Kind]
	counts.count(op.Outcome)
	j.byKind[op.Kind] = counts
	if j.changed != nil && j.total.OK >= j.wakeAt {
		close(j.changed)
		j.changed = nil
	}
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

// awaitOK waits until n more operations have succeeded.
func (j *journal) awaitOK(ctx context.Context, n int) error {
	want := j.stats().Total.OK + n
	for {
		j.mu.Lock()
		if j.changed == nil {
			j.changed, j.wakeAt = make(chan struct{}), want
		}
		j.wakeAt = min(j.wakeAt, want)
		changed := j.changed
		missing := want - j.total.OK
		j.mu.Unlock()
		if missing <= 0 {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("wait for successful operations: there were %d of %d: %w", n-want+j.stats().Total.OK, n, ctx.Err())
		}
	}
}
