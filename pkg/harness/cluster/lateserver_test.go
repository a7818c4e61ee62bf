package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"whitewater/pkg/harness/record"
)

// startLateServer returns a node that was taken for a job and has then served. It exits with the code in its file "end".
func startLateServer(t *testing.T) (c *Cluster, n *Node, mark string) {
	t.Helper()
	mark = filepath.Join(t.TempDir(), "serves")
	noError(t, os.WriteFile(mark, nil, 0o644))
	c, err := startServices(t, "  late: {command: [sh, -c, 'until [ -s end ]; do sleep 0.02; done; exit $(cat end)'], ready: {run: [test, -e, '"+mark+"']}}\n")
	noError(t, err)
	n = c.nodes[1]
	c.mu.Lock()
	n.role.Presumed, n.mayBeJob, n.servedLate = true, true, make(chan struct{}) // as after 20 s of idling
	c.mu.Unlock()
	noError(t, os.Remove(mark))
	noError(t, c.Restart(t.Context(), []string{n.ID}))
	noError(t, os.WriteFile(mark, nil, 0o644))
	<-n.servedLate
	return c, n, mark
}

func TestLateServer_MayCompleteAfterAPause(t *testing.T) {
	t.Parallel()
	c, n, _ := startLateServer(t)
	noError(t, c.Pause(t.Context(), []string{n.ID}))
	noError(t, c.Resume([]string{n.ID}))
	noError(t, n.host.Files().Write("end", "0"))
	<-n.ended
	if !c.Endpoints()[1].HasCompleted() || len(c.Unexpected()) > 0 {
		t.Errorf("it is %s after the exits %+v", c.State(n.ID), c.Unexpected())
	}
}

func TestLateServer_MustComeBack(t *testing.T) {
	t.Parallel()
	for code, want := range map[string]bool{"0": true, "1": false} {
		c, n, mark := startLateServer(t)
		doubted := false
		c.starter.opts.OnDifference = func(d record.Difference) { doubted = d.Broke }
		noError(t, c.Kill([]string{n.ID}))
		noError(t, os.Remove(mark))
		noError(t, n.host.Files().Write("end", code))
		if err := c.Restart(t.Context(), []string{n.ID}); err == nil || doubted != want {
			t.Errorf("exit code %s: in doubt: %v; the restart: %v", code, doubted, err)
		}
	}
}
