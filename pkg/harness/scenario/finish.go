package scenario

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
)

const (
	defaultRecovery = 10 * time.Second
	drainTime       = 3 * time.Second // time limit for the operations still in flight at the end
	finalReadTime   = 10 * time.Second
	fetchTime       = 10 * time.Second
	scrapeTime      = 3 * time.Second // long, so that scrapes do not time out on a busy machine
)

// recover ends every fault, waits until all nodes have caught up, and ends the load.
func (r *run) recover(ctx context.Context) error {
	if err := r.heal(ctx, r.ledger.endedBy(byHeal)); err != nil {
		return err
	}
	if paused := r.nodes(isPaused); len(paused) > 0 {
		if err := r.resume(ctx, paused); err != nil {
			return err
		}
	}
	if down := r.nodes(isDown); len(down) > 0 {
		if err := r.restart(ctx, down); err != nil {
			return fmt.Errorf("restart %v: %w", down, err)
		}
	}
	within := r.s.Expect.Recovery.Or(defaultRecovery)
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	if !r.s.Load.Off {
		r.load.Resume() // a cluster that has recovered must serve clients again
	}
	if r.o.System.ShowsLeader() {
		err := r.cluster.Await(ctx, "a leader", func(s cluster.Snapshot) bool { return s.Leader() != "" })
		if err != nil {
			return timedOut(err, "a leader after all faults ended", within, mustHappen)
		}
	}
	if r.o.System.IsRaftnode() {
		if err := r.drain(ctx); err != nil { // the logs that are fetched later must be complete
			return err
		}
	}
	// For systems other than raftnode, the load still runs during this wait. A new leader that does not append a no-op entry needs a
	// client's write to commit the entries of earlier terms.
	if r.o.System.ShowsCommit() {
		err := r.cluster.Await(ctx, "all members", r.caughtUp())
		if err != nil {
			return timedOut(err, "every member to catch up after all faults ended", within, mustHappen)
		}
	}
	return r.drain(ctx)
}

// caughtUp returns a condition: every member has reached the highest commit index known at the time of this call.
func (r *run) caughtUp() func(cluster.Snapshot) bool {
	now, members := r.cluster.Snapshot(), r.nodes(isRunning)
	if r.o.System.IsRaftnode() {
		members = now.Configuration().IDs(observe.Voter, observe.Leaving, observe.Joining, observe.Learner)
	}
	return func(s cluster.Snapshot) bool { return haveCommitted(members, now.Committed, s) }
}

// drain waits up to drainTime for the operations in flight, and then ends the load.
func (r *run) drain(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, drainTime)
	defer cancel()
	r.load.Pause()
	if err := r.load.Drain(ctx); err != nil && !errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("drain the load: %w", err)
	}
	r.endLoad()
	return nil
}

// final reads every key once more, collects the logs and counts of all processes, and stops the nodes. A cluster that has recovered
// must answer the reads.
func (r *run) final(ctx context.Context, recovered bool) {
	r.endLoad()
	within := max(finalReadTime, time.Duration(r.o.System.Recovery))
	readCtx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	if err := r.load.FinalReads(readCtx); err != nil {
		err = timedOut(err, "every key to be read once more: "+err.Error(), within, recovered)
		r.addFinding("final-reads", verdictOf(err), err)
	}
	if r.o.System.IsRaftnode() {
		r.fetchLogs(ctx)
	}
	running := r.nodes(isRunning)
	r.scrapeNodes(running)
	if _, err := r.hits(ctx); err != nil {
		r.addFinding("proxy", check.Unknown, err)
	}
	if r.o.System.IsRaftnode() {
		if report, err := witness.Fetch(ctx, r.net.Client); err != nil {
			r.log.Warn("no report of the proxy's witness", "err", err)
		} else {
			r.witness = &report
		}
	}
	r.unwatch()
	end := r.cluster.Kill // the default, because after SIGTERM some systems wait for their peers
	if r.o.System.CleanStop {
		end = func(nodes []string) error { return r.cluster.Stop(ctx, nodes) }
	}
	if err := end(running); err != nil {
		r.addFinding("clean-stop", check.Fail, err)
	}
}

// fetchLogs reads the durable log of every running node.
func (r *run) fetchLogs(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, fetchTime)
	defer cancel()
	client := newClient()
	defer client.CloseIdleConnections()
	for _, n := range r.nodes(isRunning) {
		log, err := fetchLog(ctx, client, r.url(n))
		if err != nil {
			r.addFinding("node-log", check.Unknown, fmt.Errorf("%s: %w", n, err))
			continue
		}
		r.logs[n] = log
	}
}

// scrapeNodes takes a last sample of nodes that are about to end. If a node does not answer, the sample has an error.
func (r *run) scrapeNodes(nodes []string) {
	if r.scraper == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTime)
	defer cancel()
	var wait sync.WaitGroup
	for _, n := range nodes {
		wait.Go(func() {
			if _, err := r.scraper.ScrapeNow(ctx, n); err != nil {
				r.log.Debug("no last sample", "node", n, "err", err)
			}
		})
	}
	wait.Wait()
}
