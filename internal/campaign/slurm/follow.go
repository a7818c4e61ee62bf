package slurm

import (
	"context"
	"fmt"
	"slices"
	"time"
)

const (
	// The pause between two calls of squeue grows with the age of the job, to spare the controller.
	shortestPause, longestPause = 500 * time.Millisecond, 15 * time.Second
	// grace is how long tasks may take to end after SIGTERM.
	grace = time.Minute
	// patience is how long squeue may fail, as it does while the controller restarts.
	patience = 10 * time.Minute
)

// Follow returns the tasks when all have ended. It calls show after each look at the queue. When ctx ends, it cancels the job and still
// waits for the tasks. After an error, the job may still run.
func (j *Job) Follow(ctx context.Context, show func([]Task)) ([]Task, error) {
	tasks := make([]Task, j.Tasks)
	for i := range tasks {
		tasks[i] = Task{Number: i + 1, State: pending}
	}
	started, answered := time.Now(), time.Now()
	var stop *stopper
	for {
		if stop == nil && ctx.Err() != nil {
			stop = &stopper{job: j, since: time.Now(), signalled: map[int]bool{}}
		}
		switch err := j.poll(tasks); {
		case err == nil:
			answered = time.Now()
			show(tasks)
			if !slices.ContainsFunc(tasks, func(t Task) bool { return !t.Ended() }) {
				return tasks, nil
			}
			if stop != nil {
				stop.advance(tasks)
			}
		case time.Since(answered) > patience || stop != nil && time.Since(stop.since) > grace:
			return tasks, fmt.Errorf("cannot follow job %s: %w", j.ID, err)
		}
		if stop != nil {
			if time.Since(stop.since) > patience {
				return tasks, fmt.Errorf("job %s has not ended %v after it was cancelled", j.ID, patience)
			}
			time.Sleep(shortestPause)
			continue
		}
		select {
		case <-ctx.Done():
		case <-time.After(min(max(time.Since(started)/20, shortestPause), longestPause)):
		}
	}
}

// stopper ends a job. A plain scancel would signal every process of a task, and a run could then blame the system for nodes that exit. So
// it signals only the harness, and only once, because a second signal ends the harness before it has written its page.
type stopper struct {
	job       *Job
	since     time.Time
	signalled map[int]bool
	forced    bool
}

// advance does what is due for the tasks. It ignores errors of scancel: they occur if a task has just ended, and the next look at the
// queue shows what is left.
func (s *stopper) advance(tasks []Task) {
	for i, t := range tasks {
		tasks[i].stopped = t.stopped || !t.Ended()
	}
	if time.Since(s.since) > grace {
		if !s.forced {
			_, err := s.job.control("scancel", s.job.ID)
			s.forced = err == nil
		}
		return
	}
	if slices.ContainsFunc(tasks, Task.Waits) { // first, or they would take the places of those that end
		_, _ = s.job.control("scancel", "--state="+pending, s.job.ID)
	}
	var ids []string
	for _, t := range tasks {
		if t.State == running && !s.signalled[t.Number] {
			s.signalled[t.Number], ids = true, append(ids, fmt.Sprintf("%s_%d", s.job.ID, t.Number))
		}
	}
	if len(ids) > 0 {
		_, _ = s.job.control("scancel", append([]string{"--batch", "--signal=TERM"}, ids...)...)
	}
}
