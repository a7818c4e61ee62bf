package raft

import (
	"errors"
	"runtime"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// runWorker runs the jobs of one worker, one after another.
func (r *Replica) runWorker(w engine.Worker) {
	for {
		select {
		case <-r.work[w]:
			if w == engine.DiskWriter && r.isCrowded() {
				runtime.Gosched() // lets runnable goroutines add their proposals to the same sync
			}
			for job := r.beginJob(w); job != nil; job = r.beginJob(w) {
				if err := r.runJob(w, job); err != nil {
					return
				}
			}
		case <-r.ctx.Done():
			return
		}
	}
}

// beginJob returns the worker's next job; nil: there is none.
func (r *Replica) beginJob(w engine.Worker) engine.Job {
	r.mu.Lock()
	defer r.mu.Unlock()
	if w == engine.DiskWriter {
		r.appendQueuedLocked(time.Now())
	}
	if r.ctx.Err() != nil {
		return nil
	}
	job := r.engine.Begin(w)
	if apply, ok := job.(*engine.Apply); ok {
		r.eventPos = r.opts.Events.Record(applyEvent(r.node.Term(), apply.Entries))
	}
	return job
}

// runJob runs a job outside the mutex. If it returns an error, the replica has stopped.
func (r *Replica) runJob(w engine.Worker, job engine.Job) error {
	if w == engine.Applier {
		if err := r.awaitAllEvents(); err != nil { // the log of events must not be behind the state machine
			return err
		}
	}
	began := time.Now()
	err := job.Run(r.ctx)
	took := time.Since(began)
	if err != nil {
		r.count(func(s *stats) { s.jobFailed(job) })
		r.fail(err)
		return err
	}
	if save, ok := job.(*engine.SaveSnapshot); ok && save.NoSpace() != nil {
		r.opts.Logger.Warn("no snapshot was taken", "err", save.NoSpace())
	}
	return r.advance(func(now time.Time) protocol.Output {
		r.stats.jobDone(job, took, now)
		return r.engine.Finish(now, w)
	})
}

// awaitAllEvents returns once Options.Events holds every event recorded so far.
func (r *Replica) awaitAllEvents() error {
	r.mu.Lock()
	position := r.eventPos
	r.mu.Unlock()
	return r.awaitEvent(position)
}

// runElectionTimer calls Tick at each deadline of the protocol: a follower starts an election then, a leader checks its
// quorum (scenarios/lab/notes.md, notes 6, 10).
func (r *Replica) runElectionTimer() {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		r.mu.Lock()
		deadline := r.node.Deadline()
		r.deadline = deadline
		r.mu.Unlock()
		timer.Reset(time.Until(deadline))
		select {
		case <-r.timerMoved:
		case <-timer.C:
			r.count(func(s *stats) { s.late("election", time.Since(deadline)) })
			if err := r.step((*protocol.Node).Tick); errors.Is(err, ErrStopped) {
				return
			}
		case <-r.ctx.Done():
			return
		}
	}
}
