package load

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
)

// roundPause is the time between two rounds of [ReplicaReads].
const roundPause = 250 * time.Millisecond

// Settler knows when the replicas of a key need not be read again.
type Settler interface {
	// Observe is called with each finished operation.
	Observe(Operation)
	// Settled takes one read of a key at each node. The Outcome of one that was not made is "".
	Settled(reads []Operation) bool
}

// ReplicaReads returns final reads that get every key at every replica, and again until it is settled. They end when no value has changed
// for Options.Patience, or after ten times that. A key that stays unsettled is not an error, because a check judges it.
func ReplicaReads(s Settler) FinalReader { return &replicaReads{settler: s} }

type replicaReads struct {
	keyReads
	settler Settler
}

func (k *replicaReads) Observe(op Operation) {
	if !op.Final {
		k.keyReads.Observe(op)
		k.settler.Observe(op)
	}
}

func (k *replicaReads) Read(ctx context.Context, r *Readers) error {
	clients, patience := r.atReplicas(), r.load.options.Patience
	for _, c := range clients {
		defer c.close()
	}
	type sight struct{ node, key, value string }
	seen, open, silent := map[sight]bool{}, slices.Collect(k.keys.All()), ""
	for began, moved := time.Now(), time.Now(); ; {
		last := time.Since(moved) >= patience || time.Since(began) >= 10*patience
		reads, still := r.round(ctx, clients, open), []string(nil)
		silent = ""
		for i, key := range open {
			if k.settler.Settled(reads[i]) {
				moved = time.Now()
				continue
			}
			still = append(still, key)
			for n, read := range reads[i] {
				if s := (sight{clients[n].pinned, key, read.Output}); read.Outcome != OK {
					silent = s.node
				} else if !seen[s] {
					seen[s], moved = true, time.Now()
				}
			}
		}
		last = last && (time.Since(moved) >= patience || time.Since(began) >= 10*patience)
		if open = still; len(open) == 0 || last || sleep.For(ctx, roundPause) != nil {
			break
		}
	}
	if silent != "" {
		return fmt.Errorf("%s did not answer them", silent)
	}
	return ctx.Err()
}

// atReplicas returns a client for each replica, which calls no other node.
func (r *Readers) atReplicas() (clients []*client) {
	o := r.load.options
	for _, node := range r.Nodes() {
		if o.Replicas == nil || slices.Contains(o.Replicas(), node.ID) {
			c := r.newClient(o)
			c.pinned, clients = node.ID, append(clients, c)
		}
	}
	return clients
}

// round reads the keys with each client, until a read of that client fails. It returns the reads by key and client.
func (r *Readers) round(ctx context.Context, clients []*client, keys []string) [][]Operation {
	reads := make([][]Operation, len(keys))
	for i := range reads {
		reads[i] = make([]Operation, len(clients))
	}
	var wg sync.WaitGroup
	for n, c := range clients {
		wg.Go(func() {
			for i, key := range keys {
				reads[i][n] = r.do(ctx, c, Operation{Kind: Get, Key: key})
				if r.load.journal.add(reads[i][n]); reads[i][n].Outcome != OK {
					return
				}
			}
		})
	}
	wg.Wait()
	return reads
}
