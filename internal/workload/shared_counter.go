package workload

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"golang.org/x/sync/errgroup"

	"whitewater/pkg/harness/load"
)

// sharedCounter is the key of the one counter of these workloads.
const sharedCounter = "counter0"

func gCounter() Workload {
	return eventualCounter("g-counter", "add to one counter, and read it at any node", 0)
}

func pnCounter() Workload {
	return eventualCounter("pn-counter", "add to one counter and subtract from it, and read it at any node", -5)
}

// eventualCounter adds numbers from "least" to 4. Only the final reads must have them all.
func eventualCounter(name, words string, least int) Workload {
	client := func(c load.Client) load.Generator {
		weights := load.NewWeights(c.Options.Mix, load.Increment, load.Count)
		return load.GeneratorFunc(func(t load.Turn) load.Operation {
			if weights.Draw(c.Rand) == load.Count || t.ReadsOnly {
				return load.Operation{Kind: load.Count, Key: sharedCounter, ReadOnly: true}
			}
			return load.Operation{Kind: load.Increment, Key: sharedCounter, Input: strconv.Itoa(least + c.Rand.IntN(5-least))}
		})
	}
	return Workload{
		Name: name, Words: words, OnlyByName: true,
		Operations: []Operation{{Kind: load.Increment, Weight: 1}, {Kind: load.Count, Weight: 1}},
		Clients:    func(load.Options) load.Workload { return load.Workload{Generator: client, Final: &sumReads{}} },
	}
}

// sumReads reads the counter at each node until it is a sum that the additions allow.
type sumReads struct{ least, most int }

func (s *sumReads) Observe(op load.Operation) {
	amount, _ := strconv.Atoi(op.Input) // a read has none
	switch op.Outcome {
	case load.OK:
		s.least, s.most = s.least+amount, s.most+amount
	case load.Unknown:
		s.least, s.most = s.least+min(0, amount), s.most+max(0, amount)
	}
}

func (s *sumReads) Read(ctx context.Context, r *load.Readers) error {
	allowed := func(read load.Operation) bool {
		value, err := strconv.Atoi(cmp.Or(read.Output, "0"))
		return err != nil || s.least <= value && value <= s.most
	}
	var group errgroup.Group
	for _, node := range r.Nodes() {
		group.Go(func() error {
			if op := r.Poll(ctx, node.ID, load.Operation{Kind: load.Count, Key: sharedCounter, ReadOnly: true}, allowed); op.Outcome != load.OK {
				return fmt.Errorf("the counter was not read at %s", node.ID)
			}
			return nil
		})
	}
	return group.Wait()
}
