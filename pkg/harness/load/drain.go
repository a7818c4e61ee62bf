package load

import (
	"context"
	"errors"
	"time"

	"whitewater/internal/base/sleep"
)

// drainQuiet is how long a queue that owes messages must have been empty before the drain believes it. A message whose consumer has gone
// needs time to come back.
const drainQuiet = 5 * time.Second

// QueueDrain returns final reads that dequeue until every acknowledged message has been delivered and no node offers another. While
// messages are missing, they go on until the context ends. The answer "empty" is recorded only once, as the end of a complete drain, so
// that it does not pass for progress.
func QueueDrain() FinalReader { return &queueDrain{owed: map[string]bool{}, early: map[string]bool{}} }

type queueDrain struct {
	owed  map[string]bool // acknowledged, and not delivered
	early map[string]bool // delivered while not owed
	sent  int
}

func (q *queueDrain) Observe(op Operation) {
	switch {
	case op.Kind == Enqueue:
		if q.sent++; op.Outcome == OK && !q.early[op.Input] {
			q.owed[op.Input] = true
		}
		delete(q.early, op.Input)
	case q.owed[op.Output]:
		delete(q.owed, op.Output)
	case op.Output != "":
		q.early[op.Output] = true
	}
}

func (q *queueDrain) Read(ctx context.Context, r *Readers) error {
	c := r.newClient(r.load.options)
	defer c.close()
	var since time.Time // the first of an unbroken row of empty answers
	for empty, delivered := 0, 0; ctx.Err() == nil; {
		nodes := r.Nodes()
		if len(nodes) > 0 && empty > 0 {
			c.first = nodes[empty%len(nodes)].ID
		}
		op := r.do(context.WithoutCancel(ctx), c, Operation{Kind: Dequeue}) // a cancelled dequeue could hide a message
		if op.Outcome != OK || op.Output != "" {
			r.load.journal.add(op)
			delete(q.owed, op.Output)
			if empty = 0; op.Outcome != OK && len(q.owed) == 0 {
				return nil // nothing is left to find out
			} else if op.Outcome != OK {
				_ = sleep.For(ctx, pollPause)
			} else if delivered++; delivered > 10*q.sent {
				return errors.New("the queue does not become empty: it has delivered ten times as many messages as were sent")
			}
			continue
		}
		if empty++; empty == 1 {
			since = time.Now()
		}
		done := len(q.owed) == 0 && empty >= len(nodes)
		if done || sleep.For(ctx, pollPause) != nil && time.Since(since) >= drainQuiet {
			r.load.journal.add(op)
			return nil
		}
	}
	return errors.New("the queue was not drained")
}
