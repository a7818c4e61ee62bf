package load

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// finalReaders is the number of clients that make the final reads.
const finalReaders = 4

// finalRead is a key to read and the node to ask first.
type finalRead struct{ key, node string }

// FinalReads reads every key in the history once at each node, and records these operations as Final. After a redirect or an error, a
// read moves to another node. It is retried until it succeeds, the driver reports a permanent error, or ctx ends. If any read fails,
// FinalReads returns an error, which wraps ctx.Err() if ctx has ended. Call it after Stop, when all faults have ended.
//
// Some systems store one shared set of numbers instead of keys (operations Add and Read). For them, FinalReads reads that set at every
// node; see readSets.
func (l *Load) FinalReads(ctx context.Context) error {
	if l.options.Mix[Read] > 0 {
		return l.readSets(ctx)
	}
	var all []finalRead
	for _, key := range l.journal.keys() {
		for _, node := range l.endpoints() {
			all = append(all, finalRead{key, node.ID})
		}
	}
	reads := make(chan finalRead, len(all))
	for _, read := range all {
		reads <- read
	}
	close(reads)
	o := l.options
	o.Deadline = 24 * time.Hour // the context sets the limit
	var wg sync.WaitGroup
	unread := make(chan Operation, len(all))
	for number := range finalReaders {
		c := newClient(o, l.endpoints, l.options.Clients+1+number)
		wg.Go(func() {
			defer c.close()
			for read := range reads {
				c.first = read.node
				op := c.do(ctx, step{id: int(l.nextID.Add(1)), kind: Get, key: read.key})
				op.Final = true
				l.journal.add(op)
				if op.Outcome != OK {
					unread <- op
				}
			}
		})
	}
	wg.Wait()
	if len(unread) == 0 {
		return nil
	}
	failed, op := len(unread), <-unread
	err := fmt.Errorf("%d of %d final reads failed, for example that of %s after %d attempts", failed, len(all), op.Key, len(op.Attempts))
	if n := len(op.Attempts); n > 0 {
		err = fmt.Errorf("%w, the last at %s: %s", err, op.Attempts[n-1].Node, op.Attempts[n-1].Err)
	}
	if ctx.Err() != nil {
		err = fmt.Errorf("%w: %w", err, ctx.Err())
	}
	return err
}
