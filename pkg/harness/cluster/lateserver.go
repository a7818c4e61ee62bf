package cluster

import (
	"context"
	"errors"
	"time"

	"whitewater/internal/sleep"
	"whitewater/pkg/harness/record"
)

// isUntested reports whether a node was taken for a job or a worker, and has not served since.
func (n *Node) isUntested() bool { return n.mayBeJob && !isClosed(n.servedLate) }

// watchForService tests an untested node in the background, until it serves or its process ends. The caller holds the roster's mutex.
func (s *starter) watchForService(n *Node) {
	if !n.isUntested() {
		return
	}
	// A restart changes the node, possibly before the last test has ended.
	now := &Node{ID: n.ID, part: n.part, system: n.system, spec: n.spec, place: n.place, host: n.host, process: n.process, started: n.started}
	ctx, cancel := context.WithCancel(context.Background())
	s.watches.Go(func() {
		<-now.process.Exited()
		cancel()
	})
	s.watches.Go(func() {
		for pause := jobPoll; sleep.For(ctx, pause) == nil; {
			if s.roster.State(n.ID) != Running || current(now.process).HasExited() {
				continue
			}
			wait, err := s.serves(ctx, now)
			if err == nil && ctx.Err() == nil {
				s.roster.noteLateServer(n, time.Since(now.started))
				return
			}
			pause = max(jobPoll, 5*wait) // a worker is tested for the whole run
		}
	})
}

// noteLateServer gives a node its test back.
func (r *roster) noteLateServer(n *Node, took time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if n.isUntested() {
		n.lateStart = took
		close(n.servedLate)
	}
}

// doubtLateServer makes the run unknown after a failed wait for a node that has served late: a broken server looks like a job that has
// served for a while. Crashes, also in a loop, remain failures.
func (s *starter) doubtLateServer(wait context.Context, n *Node, began time.Time) {
	if !isClosed(n.servedLate) || errors.Is(wait.Err(), context.Canceled) || n.process.HasExited() && n.process.End().Code != 0 {
		return
	}
	s.differ(record.Difference{
		Node: n.ID, From: record.MonotonicAt(began), Broke: true, Slight: true,
		What: "a program that had served late did not serve again, and may be a job (a healthcheck of its own settles that)",
	})
}
