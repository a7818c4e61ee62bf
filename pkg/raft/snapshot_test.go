package raft

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/raft/protocol"
)

// smallSnapshots makes snapshots frequent, with many chunks.
func smallSnapshots(o *Options) {
	o.SnapshotEntries, o.SnapshotKeep, o.SnapshotChunkBytes = 10, -1, 100
}

// TestSnapshot_CompactsAndRecovers: the log stays short, and a restarted node has the whole state.
func TestSnapshot_CompactsAndRecovers(t *testing.T) {
	run(t, 3, smallSnapshots, func(c *cluster) {
		for i := range 100 {
			c.propose(fmt.Sprint("x", i))
		}
		want := c.machines["n1"].commands()
		for _, id := range c.ids {
			s := c.replicas[id].Status()
			if s.Snapshot.Index < 80 || s.LastIndex-s.FirstIndex > 25 {
				t.Errorf("%s: snapshot at %d, log from %d to %d", id, s.Snapshot.Index, s.FirstIndex, s.LastIndex)
			}
		}
		for _, id := range c.ids {
			c.crash(id)
		}
		for _, id := range c.ids {
			c.start(id)
		}
		c.propose("after")
		for _, id := range c.ids {
			if got := c.machines[id].commands(); !slices.Equal(got, append(slices.Clone(want), "after")) {
				t.Errorf("%s has %d commands after the restart, want %d", id, len(got), len(want)+1)
			}
			if c.machines[id].restored != 1 {
				t.Errorf("%s restored %d snapshots", id, c.machines[id].restored)
			}
		}
	})
}

// TestSnapshot_ForAFollowerBehind: a follower gets a snapshot if no log has the entries that it lacks.
func TestSnapshot_ForAFollowerBehind(t *testing.T) {
	run(t, 3, smallSnapshots, func(c *cluster) {
		leader := c.leader()
		c.propose("first")
		follower := c.followerOf(leader)
		c.net.isolate(follower, true)
		c.pass(10 * time.Second) // otherwise the first, small snapshot would be enough
		var last protocol.Index
		for i := range 100 {
			last, _, _ = c.replicas[leader].Start([]byte(fmt.Sprint("x", i)))
			c.await("commit", time.Second, func() bool { return c.machines[leader].last() >= last })
		}
		c.net.isolate(follower, false)
		c.awaitApplied(last)
		if got, want := c.machines[follower].commands(), c.machines[leader].commands(); !slices.Equal(got, want) {
			t.Errorf("the follower has %d commands, the leader %d", len(got), len(want))
		}
		if c.machines[follower].restored == 0 {
			t.Error("no snapshot was installed")
		}
		chunks := 0
		for _, s := range c.net.calls() {
			if _, ok := s.body.(protocol.InstallSnapshotRequest); ok {
				chunks++
			}
		}
		if chunks < 10 {
			t.Errorf("the snapshot was sent in %d chunks", chunks)
		}
	})
}

// cutOffFollower cuts a follower off until no log has the entries that it lacks. Commands have size bytes.
func (c *cluster) cutOffFollower(size int) (leader, follower protocol.NodeID) {
	leader = c.leader()
	c.propose("first")
	follower = c.followerOf(leader)
	c.net.isolate(follower, true)
	for range 40 {
		last, _, _ := c.replicas[leader].Start(make([]byte, size))
		c.await("commit", time.Second, func() bool { return c.machines[leader].last() >= last })
	}
	return leader, follower
}

// TestSnapshot_DelaysNoHeartbeat: heartbeats do not wait for chunks, which take long to send.
func TestSnapshot_DelaysNoHeartbeat(t *testing.T) {
	run(t, 3, smallSnapshots, func(c *cluster) {
		leader, follower := c.cutOffFollower(10)
		c.net.mu.Lock()
		c.net.chunk = 450 * time.Millisecond
		c.net.mu.Unlock()
		c.net.isolate(follower, false)
		began := time.Now()
		c.await("the snapshot", time.Minute, func() bool { return c.replicas[follower].Status().Snapshot.Index > 0 })
		if time.Since(began) < 5*450*time.Millisecond {
			t.Fatalf("the snapshot took only %v", time.Since(began))
		}
		interval, last := c.replicas[leader].opts.HeartbeatInterval, began.Add(time.Second)
		for _, s := range c.net.calls() {
			if s.from != leader || s.to != follower || !protocol.IsHeartbeat(s.body) || s.at.Before(last) {
				continue
			}
			if gap := s.at.Sub(last); gap > interval+10*time.Millisecond {
				t.Errorf("two heartbeats are %v apart, but the interval is %v", gap, interval)
			}
			last = s.at
		}
	})
}

// TestSnapshot_GoesOnAfterAPartition: after a partition, the leader does not wait for the timeout of a lost chunk.
func TestSnapshot_GoesOnAfterAPartition(t *testing.T) {
	run(t, 3, func(o *Options) { o.SnapshotEntries, o.SnapshotKeep = 10, -1 }, func(c *cluster) {
		leader, follower := c.cutOffFollower(50_000)
		chunks := func() (count int, last time.Time) {
			for _, s := range c.net.calls() {
				if _, ok := s.body.(protocol.InstallSnapshotRequest); ok && s.to == follower {
					count, last = count+1, s.at
				}
			}
			return count, last
		}
		c.net.isolate(follower, false)
		c.await("the first chunk", 5*time.Second, func() bool { count, _ := chunks(); return count > 0 })
		c.net.isolate(follower, true)
		before, _ := chunks()
		c.await("a chunk that gets lost", 5*time.Second, func() bool { count, _ := chunks(); return count > before })
		c.pass(200 * time.Millisecond) // a chunk's deadline is 1.5 s
		c.net.isolate(follower, false)
		lost, _ := chunks()
		contact := c.replicas[leader].Status().Peers[follower].Contact
		c.await("the first reply", 5*time.Second, func() bool { return c.replicas[leader].Status().Peers[follower].Contact.After(contact) })
		answered := c.replicas[leader].Status().Peers[follower].Contact
		c.await("the next chunk", 5*time.Second, func() bool { count, _ := chunks(); return count > lost })
		interval := c.replicas[leader].opts.HeartbeatInterval
		if _, at := chunks(); at.Sub(answered) > 2*interval {
			t.Errorf("the next chunk was sent %v after the first reply, want at most %v", at.Sub(answered), 2*interval)
		}
	})
}

// TestSnapshot_ByTheProgram: as in the lab, the program takes the snapshot itself.
func TestSnapshot_ByTheProgram(t *testing.T) {
	run(t, 1, func(o *Options) { o.SnapshotEntries, o.SnapshotKeep = -1, -1 }, func(c *cluster) {
		r := c.replicas[c.leader()]
		last := c.propose("x")
		if err := r.Snapshot(last+1, nil); !errors.Is(err, ErrSnapshot) {
			t.Errorf("a snapshot of an uncommitted entry: %v", err)
		}
		if err := r.Snapshot(last, []byte("state")); err != nil {
			t.Fatal(err)
		}
		if s := r.Status(); s.Snapshot.Index != last || s.FirstIndex != last+1 {
			t.Errorf("snapshot at %d, log from %d, want %d", s.Snapshot.Index, s.FirstIndex, last)
		}
		if err := r.Snapshot(last, []byte("state")); !errors.Is(err, ErrSnapshot) {
			t.Errorf("a snapshot that is not newer: %v", err)
		}
	})
}

// blockedMachine applies nothing until proceed is closed.
type blockedMachine struct {
	*machine
	proceed chan struct{}
}

func (h blockedMachine) Apply(ctx context.Context, entries []protocol.Entry) error {
	<-h.proceed
	return h.machine.Apply(ctx, entries)
}

// TestSnapshot_NotBeforeApply: a snapshot can cover only entries that the state machine was given.
func TestSnapshot_NotBeforeApply(t *testing.T) {
	var proceed chan struct{}
	run(t, 1, func(o *Options) {
		o.SnapshotEntries, o.SnapshotKeep = -1, -1
		proceed = make(chan struct{})
		o.StateMachine = blockedMachine{o.StateMachine.(*machine), proceed}
	}, func(c *cluster) {
		r := c.replicas[c.leader()]
		c.await("the first entry to be committed", time.Second, func() bool { return r.Status().CommitIndex == 1 })
		index, _, _ := r.Start([]byte("x"))
		c.await("the second entry to be committed", time.Second, func() bool { return r.Status().CommitIndex == index })
		if err := r.Snapshot(index, nil); !errors.Is(err, ErrSnapshot) {
			t.Errorf("a snapshot of an entry that was not applied: %v", err)
		}
		close(proceed)
		c.awaitApplied(index)
		if err := r.Snapshot(index, []byte("state")); err != nil {
			t.Error(err)
		}
	})
}

// TestSnapshot_SeveralAtOnce: a call waits while another snapshot is being saved. The newest one remains.
func TestSnapshot_SeveralAtOnce(t *testing.T) {
	run(t, 1, func(o *Options) { o.SnapshotEntries, o.SnapshotKeep = -1, -1 }, func(c *cluster) {
		r := c.replicas[c.leader()]
		first := c.propose("x")
		last := first
		for range 4 {
			last = c.propose("x")
		}
		var wg sync.WaitGroup
		for index := first; index <= last; index++ {
			wg.Go(func() {
				if err := r.Snapshot(index, []byte("state")); err != nil && (index == last || !errors.Is(err, ErrSnapshot)) {
					t.Errorf("Snapshot(%d): %v", index, err)
				}
			})
			synctest.Wait() // the first is being saved
		}
		wg.Wait()
		if s := r.Status(); s.Snapshot.Index != last || s.FirstIndex != last+1 {
			t.Errorf("snapshot at %d, log from %d, want %d", s.Snapshot.Index, s.FirstIndex, last)
		}
	})
}

// TestSnapshot_KillWaits: Kill returns only after a running save has ended.
func TestSnapshot_KillWaits(t *testing.T) {
	run(t, 1, func(o *Options) { o.SnapshotEntries, o.SnapshotKeep = -1, -1 }, func(c *cluster) {
		r := c.replicas[c.leader()]
		last := c.propose("x")
		var wg sync.WaitGroup
		for range 2 { // the second waits for the first
			wg.Go(func() {
				if err := r.Snapshot(last, []byte("state")); !errors.Is(err, ErrStopped) {
					t.Errorf("Snapshot of a killed replica: %v", err)
				}
			})
		}
		synctest.Wait()
		if got := c.disks["n1"].state().Snapshot; !got.IsZero() {
			t.Fatalf("the snapshot was saved too early: %+v", got)
		}
		r.Kill()
		if got := c.disks["n1"].state().Snapshot; got.Index != last {
			t.Errorf("Kill returned while a snapshot was being saved: %+v", got)
		}
		wg.Wait()
	})
}

// TestSnapshot_OnDemand: TakeSnapshot takes one snapshot at a time, and none if nothing is new.
func TestSnapshot_OnDemand(t *testing.T) {
	run(t, 1, func(o *Options) { o.SnapshotEntries, o.SnapshotKeep = -1, -1 }, func(c *cluster) {
		r := c.replicas[c.leader()]
		last := c.propose("x")
		for range 2 {
			if err := r.TakeSnapshot(); err != nil {
				t.Fatal(err)
			}
			c.await("the snapshot", time.Second, func() bool { return r.Status().Snapshot.Index == last })
			if s := r.Status(); s.FirstIndex != last+1 {
				t.Errorf("log from %d, want %d", s.FirstIndex, last+1)
			}
		}
		c.propose("y")
		if err := r.TakeSnapshot(); err != nil {
			t.Fatal(err)
		}
		if err := r.TakeSnapshot(); !errors.Is(err, ErrSnapshot) {
			t.Errorf("a second one at the same time: %v", err)
		}
		r.Kill()
		if err := r.TakeSnapshot(); !errors.Is(err, ErrStopped) {
			t.Errorf("after Kill: %v", err)
		}
	})
}

// TestTransfer_UnderLoad: transfers are fast and lose no committed command.
func TestTransfer_UnderLoad(t *testing.T) {
	run(t, 3, nil, func(c *cluster) {
		for range 6 {
			old := c.leader()
			for range 20 {
				c.replicas[old].Start([]byte("x"))
			}
			target := c.followerOf(old)
			began := time.Now()
			if err := c.replicas[old].TransferLeadership(context.Background(), target); err != nil {
				t.Fatal(err)
			}
			if next := c.leader(); next != target {
				t.Errorf("%s leads, want %s", next, target)
			}
			if took := time.Since(began); took > 100*time.Millisecond {
				t.Errorf("the transfer took %v", took)
			}
		}
		c.propose("end")
		want := c.machines["n1"].commands()
		for _, id := range c.ids {
			if got := c.machines[id].commands(); !slices.Equal(got, want) {
				t.Errorf("%s applied %d commands, n1 %d", id, len(got), len(want))
			}
		}
	})
}

// TestTransfer_GivesUp: if the target cannot be reached, the leader soon accepts proposals again.
func TestTransfer_GivesUp(t *testing.T) {
	run(t, 3, nil, func(c *cluster) {
		leader := c.leader()
		c.propose("x")
		target := c.followerOf(leader)
		c.net.isolate(target, true)
		c.replicas[leader].Start([]byte("the target lacks this"))
		done := make(chan error)
		go func() { done <- c.replicas[leader].TransferLeadership(context.Background(), target) }()
		c.await("the transfer to begin", time.Second, func() bool {
			_, err := c.replicas[leader].Propose([]byte("y"))
			return errors.Is(err, ErrTransferring)
		})
		if err := <-done; !errors.Is(err, ErrTransferFailed) {
			t.Errorf("TransferLeadership = %v", err)
		}
		if _, err := c.replicas[leader].Propose([]byte("z")); err != nil {
			t.Errorf("a proposal after the failed transfer: %v", err)
		}
		if err := c.replicas[leader].TransferLeadership(context.Background(), "n9"); !errors.Is(err, ErrTransferTarget) {
			t.Errorf("a transfer to a node that does not exist: %v", err)
		}
	})
}
