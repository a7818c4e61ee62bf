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
	n.role.Presumed = true
	n.untested.Store(true) // as after 20 s of idling
	c.mu.Unlock()
	noError(t, os.Remove(mark))
	noError(t, c.Restart(t.Context(), []string{n.ID}))
	noError(t, os.WriteFile(mark, nil, 0o644))
	n.role.PortNumbers = map[string]int{"web": 80}
	if only := c.noteLateServer(n, sockets{loopback: map[string]string{"80": "127.0.0.1:80"}}); only != "127.0.0.1:80" || !n.untested.Load() {
		t.Errorf("a listener on loopback gives %q", only)
	}
	if c.noteLateServer(n, sockets{public: []string{"80"}}); c.LongestLateStart() == 0 {
		t.Error("it is not taken for a server")
	}
	return c, n, mark
}

func TestLateServer_MustKeepRunning(t *testing.T) {
	t.Parallel()
	c, n, _ := startLateServer(t)
	noError(t, n.host.Files().Write("end", "0"))
	<-n.ended
	if c.Endpoints()[1].HasCompleted() || len(c.Unexpected()) != 1 || c.AwaitHealthy(t.Context()) == nil {
		t.Errorf("it is %s after the exits %+v", c.State(n.ID), c.Unexpected())
	}
}

func TestLateServer_MustComeBack(t *testing.T) {
	t.Parallel()
	c, n, mark := startLateServer(t)
	c.starter.opts.OnDifference = func(d record.Difference) { t.Errorf("it is excused: %s", d.What) }
	if limit := c.starter.startTime(n); limit <= c.opts.ReadyTimeout {
		t.Errorf("it gets only %v", limit)
	}
	noError(t, c.Kill([]string{n.ID}))
	noError(t, os.Remove(mark))
	noError(t, n.host.Files().Write("end", "0"))
	if c.Restart(t.Context(), []string{n.ID}) == nil {
		t.Error("the restart has succeeded")
	}
}
