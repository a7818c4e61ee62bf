package step

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

// poll is the time between two looks at something that announces no change.
const poll = 5 * time.Millisecond

// scrapeTime is long, so that a busy machine can answer.
const scrapeTime = 10 * time.Second

// lastLogIndex returns the highest index in the log of a running node. This is an upper bound for the log of a killed node, which can have
// more entries on disk than its event log shows.
func lastLogIndex(ctx context.Context, s *stage.Stage) (uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, scrapeTime)
	defer cancel()
	last := 0.0
	for _, n := range s.Nodes(stage.IsRunning) {
		series, err := observe.Fetch(ctx, observe.Target{URL: s.Endpoint(n).Metrics, TLS: s.Cluster.Caller.TLS})
		if err != nil {
			return 0, fmt.Errorf("read the metrics of %s: %w", n, err)
		}
		last = max(last, series["raft_last_log_index"])
	}
	return uint64(last), nil
}

func awaitOps(ctx context.Context, s *stage.Stage, n int, within time.Duration) error {
	if n > 0 && s.Load == nil {
		return s.AwaitDrivers(ctx, n, within)
	}
	before := s.Mark.OK
	done := func() int { return s.Load.Stats().Total.OK - before }
	if n == 0 || done() >= n {
		return nil
	}
	ctx, cancel := stage.Patient(ctx, within, func() uint64 { return uint64(done()) })
	defer cancel()
	err := s.Load.AwaitOK(ctx, n-done())
	return stage.TimedOut(err, fmt.Sprintf("%s: there were %d", plural.Count(n, "acknowledged operation"), done()), within, stage.MayHappen)
}

// awaitFired waits until a trigger has fired.
func awaitFired(ctx context.Context, s *stage.Stage, trigger string, within time.Duration) error {
	if trigger == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	t, err := s.Net.Trigger(ctx, trigger)
	for err == nil && t.Fired == 0 {
		if err = sleep.For(ctx, 2*poll); err == nil {
			t, err = s.Net.Trigger(ctx, trigger)
		}
	}
	return stage.TimedOut(err, "the trigger "+trigger, within, stage.MayHappen)
}

// awaitReceiving waits until the selected nodes run and have a part of a snapshot.
func awaitReceiving(ctx context.Context, s *stage.Stage, sel selector.Selector, within time.Duration) error {
	if !sel.Given() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	nodes, err := sel.Pick(s.Pool(stage.IsPresent))
	for err == nil && slices.ContainsFunc(nodes, func(n string) bool { return !s.Cluster.Receives(n) }) {
		err = sleep.For(ctx, poll)
	}
	return stage.TimedOut(err, sel.String()+" to receive a part of a snapshot", within, stage.MayHappen)
}

// awaitExit waits until processes have ended by themselves, with an error in their logs.
func awaitExit(ctx context.Context, s *stage.Stage, x Exited, within time.Duration) error {
	if !x.Of.Given() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	nodes, err := x.Of.Pick(s.Pool(stage.IsPresent))
	if err != nil {
		return err
	}
	for _, n := range nodes {
		exit, err := s.Cluster.AwaitExit(ctx, n)
		if err != nil {
			return stage.TimedOut(err, n+" to exit", within, stage.MustHappen)
		}
		s.Log.Info("node exited as expected", "node", n, "how", exit.How)
		s.Exited(&fault.Kill{}, exit)
		if exit.OutOfMemory {
			return fmt.Errorf("%s exited: %s", n, exit.How)
		}
		if exit.Clean || !exit.Says(x.Saying) {
			return stage.Violated("%s exited with %q, but the scenario expects an error that contains %q", n, exit.How, x.Saying)
		}
	}
	return nil
}

// awaitQuiet waits for the given duration. It returns an error as soon as a term begins or a leader is elected.
func awaitQuiet(ctx context.Context, s *stage.Stage, long time.Duration) error {
	if long == 0 {
		return nil
	}
	since := s.Cluster.Snapshot()
	quiet, cancel := context.WithTimeout(ctx, long)
	defer cancel()
	err := s.Cluster.Await(quiet, "an election", func(now cluster.Snapshot) bool {
		return len(now.Elections) > len(since.Elections) || now.MaxTerm() > since.MaxTerm()
	})
	if err != nil {
		if quiet.Err() != nil && ctx.Err() == nil {
			return nil
		}
		return err
	}
	now := s.Cluster.Snapshot()
	return &stage.Late{MustHappen: stage.MustHappen, Waited: time.Nanosecond, Text: fmt.Sprintf( // only its moment counts
		"no election was expected for %v, but the highest term went from %d to %d; elected: %v",
		long, since.MaxTerm(), now.MaxTerm(), now.Elections[len(since.Elections):])}
}
