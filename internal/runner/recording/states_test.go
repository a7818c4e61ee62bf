package recording

import (
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/runfolder"
)

// shown is a node as a cluster shows it.
type shown struct {
	state        cluster.State
	role         string
	term, commit uint64
}

// shownCluster is a cluster whose nodes a test replaces.
type shownCluster struct{ atomic.Pointer[[]shown] }

func (c *shownCluster) show(nodes ...shown) *shownCluster {
	c.Store(&nodes)
	return c
}

func (c *shownCluster) State(node string) cluster.State { return (*c.Load())[node[0]-'a'].state }

func (c *shownCluster) Snapshot() cluster.Snapshot {
	s := cluster.Snapshot{Views: map[string]cluster.View{}}
	for i, n := range *c.Load() {
		s.Views[string(rune('a'+i))] = cluster.View{Running: n.state == cluster.Running, Role: n.role, Term: n.term, Commit: n.commit}
		s.Committed = max(s.Committed, n.commit)
	}
	return s
}

func TestDescribeState(t *testing.T) {
	const up = cluster.Running
	for want, nodes := range map[string][]shown{
		"leader | follower, 1 term behind, lagging | down":       {{cluster.Down, "leader", 5, 500}, {up, "follower", 4, 401}, {up, "leader", 5, 500}},
		"candidate | paused, several terms behind, lagging far":  {{cluster.Paused, "leader", 3, 400}, {up, "candidate", 5, 500}, {state: cluster.Absent}},
		"leader | leader, 1 term behind | follower, lagging far": {{up, "leader", 1, 100}, {up, "follower", 2, 0}, {up, "leader", 2, 99}},
		"running | running | down":                               {{state: up}, {state: cluster.Down}, {state: up}},
	} {
		for range 2 {
			if got := describeState(new(shownCluster).show(nodes...)); got != want {
				t.Errorf("%v is %q, want %q", nodes, got, want)
			}
			slices.Reverse(nodes)
		}
	}
}

// Each state is in the folder once, and already while the run goes on. Those after the end of the load are left out.
func TestNoteStates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &Recorder{Folder: &runfolder.Folder{Dir: t.TempDir()}, Log: slog.New(slog.DiscardHandler), Machine: &Gauge{}}
		if got, err := r.Folder.States(); got != nil || err != nil {
			t.Errorf("an empty folder has the states %q (%v)", got, err)
		}
		c := new(shownCluster).show(shown{state: cluster.Running})
		defer r.NoteStates(t.Context(), c)()
		for _, state := range []cluster.State{cluster.Paused, cluster.Running, cluster.Down} {
			time.Sleep(2 * stateInterval)
			synctest.Wait()
			if state == cluster.Down {
				r.Update(nil, func(s *runfolder.State) { s.End = 1 })
			}
			c.show(shown{state: state})
		}
		time.Sleep(2 * stateInterval)
		if got, err := r.Folder.States(); !slices.Equal(got, []string{"running", "paused"}) || err != nil {
			t.Errorf("the folder has the states %q (%v)", got, err)
		}
	})
}
