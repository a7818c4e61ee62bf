package load

import (
	"context"
	"fmt"
	"iter"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/sleep"
)

// finalReaders is the number of clients that share the reads of Readers.All.
const finalReaders = 4

// FinalReads makes the final reads of the workload, and records these operations as Final. If any read fails, it returns an error, which
// wraps ctx.Err() if ctx has ended. Call it after Stop, when all faults have ended.
//
// Without Options.Workload, it reads as [KeyReads] does, or as [SetReads] if the clients read a set.
func (l *Load) FinalReads(ctx context.Context) error {
	final := l.options.Workload.Final
	if final == nil {
		return nil
	}
	err := final.Read(ctx, &Readers{load: l})
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("%w: %w", err, ctx.Err())
	}
	return err
}

// Readers are the clients of the final reads. Several goroutines may use them.
type Readers struct {
	load    *Load
	started atomic.Int64
}

// Nodes returns the nodes that can be asked.
func (r *Readers) Nodes() []Node { return r.load.endpoints() }

func (r *Readers) newClient(o Options) *client {
	return newClient(o, r.load.endpoints, o.Clients+int(r.started.Add(1)))
}

func (r *Readers) do(ctx context.Context, c *client, op Operation) Operation {
	op.ID, op.Final = r.load.newID(), true
	return c.do(ctx, op)
}

// All executes and records each operation, beginning at the node that comes with it. After a redirect or an error, it moves to another node.
// It is retried until it succeeds, the driver reports a permanent error, or ctx ends.
func (r *Readers) All(ctx context.Context, reads iter.Seq2[string, Operation]) error {
	type read struct {
		node string
		op   Operation
	}
	var (
		wg            sync.WaitGroup
		queue         = make(chan read)
		total, failed atomic.Int64
		example       Operation
	)
	o := r.load.options
	o.Deadline, o.LikeJepsen = 24*time.Hour, false                  // the context sets the limit
	o.RequestTimeout = max(o.RequestTimeout, defaultRequestTimeout) // that of the load may be too short on purpose
	for range finalReaders {
		c := r.newClient(o)
		wg.Go(func() {
			defer c.close()
			for next := range queue {
				c.first = next.node
				op := r.do(ctx, c, next.op)
				r.load.journal.add(op)
				if op.Outcome != OK && failed.Add(1) == 1 {
					example = op
				}
			}
		})
	}
	for node, op := range reads {
		total.Add(1)
		queue <- read{node, op}
	}
	close(queue)
	wg.Wait()
	if failed.Load() == 0 {
		return nil
	}
	n := len(example.Attempts)
	err := fmt.Errorf("%d of %s failed, for example that of %s after %s",
		failed.Load(), plural.Count(total.Load(), "final read"), example.subject(), plural.Count(n, "attempt"))
	if n > 0 {
		err = fmt.Errorf("%w, the last at %s: %s", err, example.Attempts[n-1].Node, example.Attempts[n-1].Err)
	}
	return err
}

// subject names what an operation is about.
func (o Operation) subject() string {
	switch {
	case o.Key != "":
		return o.Key
	case len(o.Micro) > 0:
		return o.Micro[0].Key
	}
	return "kind " + string(o.Kind)
}

// pollPause is the time between two reads of Readers.Poll.
const pollPause = 50 * time.Millisecond

// Poll repeats a read at one node until a successful one satisfies "complete", or ctx ends. It records and returns only the last successful
// read, or a failed one if there is none.
func (r *Readers) Poll(ctx context.Context, node string, read Operation, complete func(Operation) bool) Operation {
	c := r.newClient(r.load.options)
	defer c.close()
	c.pinned = node
	return r.poll(ctx, c, read, complete)
}

// PollFrom is like Poll, but each read only begins at the node. After a redirect or an error, it moves to another.
func (r *Readers) PollFrom(ctx context.Context, node string, read Operation, complete func(Operation) bool) Operation {
	o := r.load.options
	o.Leader = nil
	c := r.newClient(o)
	defer c.close()
	c.first = node
	return r.poll(ctx, c, read, complete)
}

func (r *Readers) poll(ctx context.Context, c *client, read Operation, complete func(Operation) bool) Operation {
	var last Operation
	for {
		op := r.do(ctx, c, read)
		if op.Outcome == OK || last.Outcome != OK {
			last = op
		}
		if op.Outcome == OK && (r.load.options.LikeJepsen || complete(op)) || sleep.For(ctx, pollPause) != nil {
			r.load.journal.add(last)
			return last
		}
	}
}

// Reader is one client of the final reads. It calls only one node, and must be closed.
type Reader struct {
	readers *Readers
	client  *client
}

// At returns a new client for a node.
func (r *Readers) At(node string) *Reader {
	c := r.newClient(r.load.options)
	c.pinned = node
	return &Reader{r, c}
}

// Do executes a read. It does not record it.
func (r *Reader) Do(ctx context.Context, read Operation) Operation {
	return r.readers.do(ctx, r.client, read)
}

// Record adds a read that Do has returned to the history.
func (r *Reader) Record(read Operation) { r.readers.load.journal.add(read) }

// Close closes the client's connections.
func (r *Reader) Close() { r.client.close() }
