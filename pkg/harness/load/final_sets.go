package load

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// setPoll is the time between two reads of a set that is not complete.
const setPoll = 50 * time.Millisecond

// readSets polls each node until the node's copy of the shared set contains every acknowledged element, or the context ends. It records one
// Final read for each node, the one that readSet returns. A set that stays incomplete is not an error here, because package check judges
// it.
func (l *Load) readSets(ctx context.Context) error {
	added := l.journal.added()
	nodes := l.endpoints()
	errs := make([]error, len(nodes))
	var wg sync.WaitGroup
	for i, node := range nodes {
		wg.Go(func() {
			c := newClient(l.options, l.endpoints, l.options.Clients+1+i)
			defer c.close()
			c.pinned = node.ID
			op := l.readSet(ctx, c, added)
			l.journal.add(op)
			if op.Outcome != OK {
				errs[i] = fmt.Errorf("the set was not read at %s", node.ID)
			}
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil && ctx.Err() != nil {
		return fmt.Errorf("%w: %w", err, ctx.Err())
	} else if err != nil {
		return err
	}
	return nil
}

// readSet returns the last successful read, or a failed one if there is none.
func (l *Load) readSet(ctx context.Context, c *client, added []string) Operation {
	var last Operation
	for last.Kind == "" || ctx.Err() == nil {
		op := c.do(ctx, step{id: int(l.nextID.Add(1)), kind: Read})
		op.Final = true
		if op.Outcome == OK || last.Outcome != OK {
			last = op
		}
		if op.Outcome == OK && containsAll(strings.Fields(op.Output), added) || !wait(ctx, setPoll) {
			break
		}
	}
	return last
}

func containsAll(set, elements []string) bool {
	has := map[string]bool{}
	for _, e := range set {
		has[e] = true
	}
	return !slices.ContainsFunc(elements, func(e string) bool { return !has[e] })
}
