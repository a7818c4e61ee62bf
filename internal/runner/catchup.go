package runner

import (
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// mostWaits limits how many times its time limit a wait for catching up lasts on a busy machine.
const mostWaits = 4

// awaitCaughtUp waits until the nodes have caught up, or one of them has made no progress for the given time. It makes up for time in which
// they waited for a processor. A node that is stuck in a loop always does so beside other runs, and would never be blamed.
func (r *run) awaitCaughtUp(ctx context.Context, nodes []string, within time.Duration) error {
	const what = "every member to catch up after all faults ended"
	var waited, served time.Duration
	var last lag
	for round := 1; ; round++ {
		lost := r.record.Machine.LostByNodes()
		endWait := r.watch.doing.Wait("every member to catch up", within)
		err := step.AwaitCaughtUp(ctx, r.stage.Cluster, what, nodes, within)
		endWait()
		if _, late := errors.AsType[*stage.Late](err); !late || ctx.Err() != nil {
			return err
		}
		if now := r.furthestBehind(nodes); now != last {
			last, waited, served = now, 0, 0
		}
		waited, served = waited+within, served+max(0, within-(r.record.Machine.LostByNodes()-lost))
		if served >= within*4/5 || round == mostWaits {
			return stage.TimedOut(context.DeadlineExceeded, what+last.String(), waited, stage.MustHappen)
		}
	}
}

// lag is a node that is behind, and its commit index. The zero value is none.
type lag struct {
	node   string
	commit uint64
}

func (l lag) String() string {
	if l.node == "" {
		return ""
	}
	return fmt.Sprintf(": %s stays at the commit index %d", l.node, l.commit)
}

func (r *run) furthestBehind(nodes []string) (worst lag) {
	now, most := r.stage.Cluster.Snapshot(), uint64(0)
	for _, n := range nodes {
		if goal, commit := now.GroupOf(n).Committed, now.Views[n].Commit; goal > commit+most {
			worst, most = lag{n, commit}, goal-commit
		}
	}
	return worst
}
