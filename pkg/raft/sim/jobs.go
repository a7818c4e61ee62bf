package sim

import (
	"cmp"
	"context"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// startJobs starts the next job of each worker that is free. The job ends after the simulated latency of the disk or state machine.
func (s *server) startJobs() {
	for w := range engine.WorkerCount {
		if job := s.engine.Begin(w); job != nil {
			s.later(s.duration(job), func() { s.runJob(w, job) })
		}
	}
}

// applyLatency is the longest time that the state machine takes to apply a batch, unless the plan says otherwise.
const applyLatency = 500 * time.Microsecond

func (s *server) duration(job engine.Job) time.Duration {
	switch job.(type) {
	case *engine.TakeSnapshot:
		return 0
	case *engine.Apply, *engine.Restore:
		return upTo(s.rand, cmp.Or(s.r.plan.Tuning.ApplyLatency, applyLatency))
	case *engine.SaveSnapshot:
		return 2 * s.disk.latency()
	}
	return s.disk.latency()
}

// runJob does a job and reports it to the engine.
func (s *server) runJob(w engine.Worker, job engine.Job) {
	if apply, ok := job.(*engine.Apply); ok {
		s.oracle().applies(s, apply.Entries)
	}
	if err := job.Run(context.Background()); err != nil {
		if _, ok := job.(*engine.Apply); ok {
			s.r.broken(StateMachineSafety, "%s: %v", s.id, err)
			return
		}
		s.storageFailed(err)
		return
	}
	s.change(func(now time.Time) protocol.Output { return s.engine.Finish(now, w) })
	if !s.up || s.r.failure != nil {
		return
	}
	switch job := job.(type) {
	case *engine.Apply:
		s.oracle().applied(s, job.Entries)
		s.serve()
	case *engine.Restore:
		if job.Restored() {
			s.r.counts["restores"]++
			s.oracle().restored(s, job.Snapshot)
		}
		s.serve()
	case *engine.SaveSnapshot:
		if job.NoSpace() != nil {
			s.r.counts["snapshots without space"]++
		} else {
			s.r.counts["snapshots"]++
		}
	case *engine.ReadLog:
		s.r.counts["reads of the log"]++
	}
}
