package raft

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"
)

func TestReplica_QueuedProposalsKeepTheirPositions(t *testing.T) {
	run(t, 3, nil, func(c *cluster) {
		id := c.leader()
		leader, first := c.replicas[id], c.propose("0")
		want := []string{"0"}
		for i := 1; i < 500; i++ {
			want = append(want, fmt.Sprint(i))
			if at, err := leader.Propose([]byte(want[i])); err != nil || int(at.Index-first) != i {
				t.Fatalf("command %d after entry %d: %v, %v", i, first, at, err)
			}
		}
		if last := leader.Status().LastIndex; last != first+499 {
			t.Errorf("the status shows entry %d as the last, want %d", last, first+499)
		}
		c.awaitApplied(first + 499)
		if got := c.machines[c.followerOf(id)].commands(); !slices.Equal(got, want) {
			t.Errorf("applied %q", got)
		}
	})
}

func TestReplica_QueuedProposalsCountTowardsTheLimits(t *testing.T) {
	for name, limit := range map[string]func(*Options){
		"entries": func(o *Options) { o.MaxPending = 10 },
		"bytes":   func(o *Options) { o.MaxPendingBytes = 30 },
	} {
		t.Run(name, func(t *testing.T) {
			run(t, 3, limit, func(c *cluster) {
				id := c.leader()
				c.pass(time.Second)
				c.net.isolate(id, true)
				for i := range 12 {
					if _, err := c.replicas[id].Propose([]byte("abc")); i < 10 && err != nil || i >= 10 && !errors.Is(err, ErrOverloaded) {
						t.Errorf("command %d: %v", i+1, err)
					}
				}
			})
		})
	}
}
