package raft

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/raft/protocol"
)

// A read must not use a confirmation that was sent before it began: another node may lead by now.
func TestReadIndex_UsesNoEarlierConfirmation(t *testing.T) {
	if err := readAfterPartition(t); !errors.Is(err, ErrNotLeader) {
		t.Errorf("ReadIndex = %v, want %v", err, ErrNotLeader)
	}
}

// readAfterPartition cuts a leader off while one read is in flight, and returns the result of a second read.
func readAfterPartition(t *testing.T) (err error) {
	run(t, 3, nil, func(c *cluster) {
		c.propose("x")
		leader := c.leader()
		var first sync.WaitGroup
		defer first.Wait()
		first.Go(func() {
			if _, err := c.replicas[leader].ReadIndex(context.Background()); err != nil {
				t.Errorf("the first read: %v", err)
			}
		})
		synctest.Wait() // its confirmations are in flight, and will succeed
		c.net.isolate(leader, true)
		_, err = c.replicas[leader].ReadIndex(context.Background())
	})
	return err
}

// Many reads share few requests. A read that is canceled neither ends the others nor blocks them.
func TestReadIndex_Batches(t *testing.T) {
	run(t, 3, nil, func(c *cluster) {
		committed := c.propose("x")
		r := c.replicas[c.leader()]
		canceled, cancel := context.WithCancel(context.Background())
		patient, stop := context.WithTimeout(context.Background(), 5*time.Millisecond)
		defer stop()
		var readers sync.WaitGroup
		for range 50 {
			for _, ctx := range []context.Context{canceled, patient} {
				readers.Go(func() {
					index, err := r.ReadIndex(ctx)
					if ctx == patient && index != committed || ctx == canceled && !errors.Is(err, context.Canceled) {
						t.Errorf("ReadIndex(%v) = %d, %v; %d is committed", ctx, index, err, committed)
					}
				})
				synctest.Wait()
			}
		}
		cancel()
		readers.Wait()
		confirms := 0
		for _, s := range c.net.calls() {
			if _, ok := s.body.(protocol.ConfirmLeaderRequest); ok {
				confirms++
			}
		}
		if confirms > 4 {
			t.Errorf("%d confirmations, want at most two for each follower", confirms)
		}
		r.count(func(s *stats) {
			if s.reads[pair{"read_index", "ok"}] != 50 || s.reads[pair{"read_index", "timeout"}] != 50 || r.reads.waiting() != 0 {
				t.Errorf("counted %v, and %d reads still wait", s.reads, r.reads.waiting())
			}
		})
	})
}

func TestLeader_FollowsTheStatus(t *testing.T) {
	run(t, 3, nil, func(c *cluster) {
		for _, isolated := range []bool{false, true} {
			c.net.isolate(c.leader(), isolated)
			c.pass(5 * time.Second)
			synctest.Wait()
			for id, r := range c.replicas {
				s := r.Status()
				if want := (Leadership{s.Term, s.Leader, s.Role == protocol.Leader}); r.Leader() != want {
					t.Errorf("%s: Leader() = %v, want %v", id, r.Leader(), want)
				}
			}
		}
	})
}
