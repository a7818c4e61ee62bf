package load

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

// SetReads returns final reads that poll each node until its copy of the shared set contains every acknowledged element, or the context
// ends. The element of an Add must be the id of its operation. A set that stays incomplete is not an error, because a check judges it.
func SetReads() FinalReader { return &setReads{} }

type setReads struct{ added numbers }

func (s *setReads) Observe(op Operation) {
	if op.Kind == Add && op.Outcome == OK {
		s.added.add(op.ID)
	}
}

func (s *setReads) Read(ctx context.Context, r *Readers) error {
	nodes := r.Nodes()
	errs := make([]error, len(nodes))
	var wg sync.WaitGroup
	for i, node := range nodes {
		wg.Go(func() {
			if op := r.Poll(ctx, node.ID, Operation{Kind: Read}, s.complete); op.Outcome != OK {
				errs[i] = fmt.Errorf("the set was not read at %s", node.ID)
			}
		})
	}
	wg.Wait()
	return errors.Join(errs...)
}

// complete reports whether a read contains every acknowledged element.
func (s *setReads) complete(read Operation) bool {
	has := make(numbers, len(s.added))
	for element := range strings.FieldsSeq(read.Output) {
		if n, err := strconv.Atoi(element); err == nil && n >= 0 && n < 64*len(has) {
			has.add(n)
		}
	}
	for i, word := range s.added {
		if word&^has[i] != 0 {
			return false
		}
	}
	return true
}
