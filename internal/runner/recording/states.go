package recording

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	stateInterval = 20 * time.Millisecond
	maxStates     = 1000
	// manyEntries is the least lag that counts as far. Smaller ones are usual under load, because nodes are not read at the same moment.
	manyEntries = 100
)

// stateSource is the part of a [cluster.Cluster] that shows its state.
type stateSource interface {
	Snapshot() cluster.Snapshot
	State(node string) cluster.State
}

// NoteStates records each new state of the cluster until stop is called.
func (r *Recorder) NoteStates(ctx context.Context, c stateSource) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		if err := r.writeStates(ctx, c); err != nil {
			r.Log.Warn("the states of the cluster are not recorded", "err", err) // no verdict depends on them
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// writeStates writes each state at once, so that a killed run has them too. It ends with the load, before the harness stops the nodes.
func (r *Recorder) writeStates(ctx context.Context, c stateSource) error {
	file, err := os.Create(r.Folder.Path(runfolder.StatesFile))
	if err != nil {
		return err
	}
	lines, seen := record.NewWriter(file), map[string]bool{}
	for err == nil && len(seen) < maxStates && !r.loadEnded() {
		if state := describeState(c); !seen[state] {
			seen[state] = true
			err = lines.Write(state)
		}
		if sleep.For(ctx, stateInterval) != nil {
			break
		}
	}
	return errors.Join(err, file.Close())
}

func (r *Recorder) loadEnded() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state.End != 0
}

// describeState returns the role, term and lag of each node, rounded and without names. Spare and wiped nodes are left out.
func describeState(c stateSource) string {
	var groups []string
	for _, group := range c.Snapshot().PerGroup() {
		groups = append(groups, describeGroup(c, group))
	}
	slices.Sort(groups)
	return strings.Join(groups, " || ")
}

func describeGroup(c stateSource, now cluster.Snapshot) string {
	highest := uint64(0)
	for _, v := range now.Views {
		highest = max(highest, v.Term)
	}
	var leaders, others, halted []string
	for node, v := range now.Views {
		if v.Leads() && v.Term == highest {
			v.Commit = now.Committed // it can only seem to lag, because its status was read before that of a follower
		}
		distance := rounded(highest-v.Term, 2, ", 1 term behind", ", several terms behind") +
			rounded(now.Committed-v.Commit, manyEntries, ", lagging", ", lagging far")
		switch state := c.State(node); {
		case state == cluster.Absent:
		case state != cluster.Running:
			halted = append(halted, string(state)+distance)
		case v.Role == observe.RoleLeader:
			leaders = append(leaders, v.Role+distance)
		default:
			others = append(others, cmp.Or(v.Role, string(state))+distance)
		}
	}
	slices.Sort(leaders)
	slices.Sort(others)
	slices.Sort(halted)
	return strings.Join(slices.Concat(leaders, others, halted), " | ")
}

// rounded returns "" for 0, few for a number below the limit, and many for any other.
func rounded(n, limit uint64, few, many string) string {
	switch {
	case n == 0:
		return ""
	case n < limit:
		return few
	}
	return many
}
