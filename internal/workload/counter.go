package workload

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"golang.org/x/sync/errgroup"

	"whitewater/pkg/harness/load"
)

// maxCounters is small, because the final reads have a client for each counter and node.
const maxCounters = 4

func counters() Workload {
	return Workload{
		Name:       "counter",
		Words:      "add to counters, and read them",
		Operations: []Operation{{Kind: load.Increment, Weight: 1, BySwap: true}, {Kind: load.Count, Weight: 1, BySwap: true}},
		Clients: func(load.Options) load.Workload {
			return load.Workload{Generator: counterClient, Final: counterReads{}}
		},
		Promises: keyValue().Promises,
	}
}

// counterClient adds only positive numbers, so that two lost additions cannot hide each other.
func counterClient(c load.Client) load.Generator {
	weights := load.NewWeights(c.Options.Mix, load.Increment, load.Count)
	return load.GeneratorFunc(func(t load.Turn) load.Operation {
		kind, key, amount := weights.Draw(c.Rand), "counter"+strconv.Itoa(c.Rand.IntN(min(c.Options.Keys, maxCounters))), 1+c.Rand.IntN(5)
		if kind == load.Count || t.ReadsOnly {
			return load.Operation{Kind: load.Count, Key: key, ReadOnly: true}
		}
		return load.Operation{Kind: load.Increment, Key: key, Input: strconv.Itoa(amount)}
	})
}

// counterReads has the sum of the acknowledged additions of each counter. It reads each counter at all nodes until it has that sum.
type counterReads map[string]int

func (c counterReads) Observe(op load.Operation) {
	amount, err := strconv.Atoi(op.Input)
	if err != nil || op.Outcome != load.OK {
		amount = 0
	}
	c[op.Key] += amount
}

func (c counterReads) Read(ctx context.Context, r *load.Readers) error {
	var group errgroup.Group
	for _, key := range slices.Sorted(maps.Keys(c)) {
		complete := func(read load.Operation) bool {
			value, err := strconv.Atoi(cmp.Or(read.Output, "0"))
			return err != nil || value >= c[key]
		}
		for _, node := range r.Nodes() {
			group.Go(func() error {
				if op := r.PollFrom(ctx, node.ID, load.Operation{Kind: load.Count, Key: key, ReadOnly: true}, complete); op.Outcome != load.OK {
					return fmt.Errorf("the counter %s was not read at %s", key, node.ID)
				}
				return nil
			})
		}
	}
	return group.Wait()
}
