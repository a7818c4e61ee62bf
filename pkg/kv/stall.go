package kv

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// stallSamples is the number of samples in one RequestTimeout. A stall is counted in samples and not in time, so that a process
// that was suspended does not report one when it resumes.
const stallSamples = 10

// WatchCommits samples the replica's status until done is closed. If this node leads, and commits none of its waiting entries for
// RequestTimeout, the log, /readyz and /v1/nodes report that. Call it once.
func (s *Service) WatchCommits(done <-chan struct{}) {
	ticks := time.Tick(s.options.RequestTimeout / stallSamples)
	for {
		select {
		case <-done:
			return
		case <-ticks:
			s.commits.sample(s.replica.Status(), s.options.Logger)
		}
	}
}

// checkCommit fails on a leader that commits nothing. Its followers stay ready, because they can still serve reads.
func (s *Service) checkCommit(context.Context) error {
	st := s.replica.Status()
	if stall := s.commits.stall(st); stall != nil {
		return errors.New(stall.Describe(st.ID))
	}
	return nil
}

// commitWait is the state of a leader at the first sample in which it had uncommitted entries after this commit index.
type commitWait struct {
	since     time.Time
	term      protocol.Term
	committed protocol.Index
	last      protocol.Index
}

// continues reports whether the node still leads in the same term, and has committed nothing since.
func (w *commitWait) continues(st raft.Status) bool {
	return st.Role == protocol.Leader && st.Term == w.term && st.CommitIndex == w.committed
}

// lacking returns the voters that have not stored the entries. Newer entries do not count, because they may be in flight to a healthy peer.
func (w *commitWait) lacking(st raft.Status) []protocol.NodeID {
	var voters []protocol.NodeID
	for _, id := range st.Configuration.IDs() {
		stored := st.Peers[id].MatchIndex
		if id == st.ID {
			stored = st.DurableIndex
		}
		if st.Configuration.Votes(id) && stored < w.last {
			voters = append(voters, id)
		}
	}
	return voters
}

// commitWatch detects a leader that commits nothing. One goroutine calls sample, and any may call stall.
type commitWatch struct {
	wait    *commitWait                // nil: no entry was waiting at the last sample
	samples int                        // since the wait began
	stalled atomic.Pointer[commitWait] // the wait, once it has lasted for stallSamples
}

// sample updates the watch, and logs the beginning and the end of a stall.
func (c *commitWatch) sample(st raft.Status, logger *slog.Logger) {
	if c.wait == nil || !c.wait.continues(st) {
		c.endWait(st, logger)
		c.beginWait(st)
		return
	}
	c.samples++
	if c.samples == stallSamples {
		c.stalled.Store(c.wait)
		stall := c.stall(st)
		logger.Warn("this leader commits nothing, so writes fail",
			"for", time.Since(c.wait.since).Round(time.Second), "lacking_entries", stall.Lacking, "advice", stall.Advice(st.ID))
	}
}

func (c *commitWatch) beginWait(st raft.Status) {
	if st.Role == protocol.Leader && st.LastIndex > st.CommitIndex {
		c.wait = &commitWait{since: time.Now(), term: st.Term, committed: st.CommitIndex, last: st.LastIndex}
		c.samples = 0
	}
}

func (c *commitWatch) endWait(st raft.Status, logger *slog.Logger) {
	c.wait = nil
	ended := c.stalled.Swap(nil)
	if ended == nil {
		return
	}
	lasted := time.Since(ended.since).Round(time.Second)
	if st.Role == protocol.Leader && st.CommitIndex > ended.committed {
		logger.Info("this leader commits again", "after", lasted)
	} else {
		logger.Info("this node has lost the leadership in which it committed nothing", "after", lasted)
	}
}

// stall returns the current stall, or nil. A stall ends with the first commit, also before the next sample.
func (c *commitWatch) stall(st raft.Status) *overview.CommitStall {
	wait := c.stalled.Load()
	if wait == nil || !wait.continues(st) {
		return nil
	}
	return &overview.CommitStall{ForMS: time.Since(wait.since).Milliseconds(), Lacking: wait.lacking(st)}
}
