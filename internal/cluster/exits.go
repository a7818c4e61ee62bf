package cluster

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	"whitewater/internal/cluster/host"
	"whitewater/pkg/harness/record"
)

// Exit is the end of a node's process that no method of Cluster caused.
type Exit = record.Exit

// watchExit waits for the end of a process and records it if it was not expected.
func (r *roster) watchExit(n *Node, p host.Process, logger *slog.Logger) {
	<-p.Exited()
	r.mu.Lock()
	defer r.mu.Unlock()
	if n.process != p {
		return
	}
	r.setStateLocked(n, Down)
	n.endedAt = record.Monotonic()
	if n.expected || n.owner.removals > 0 || r.closing {
		return
	}
	if n.mayEnd() && !n.isSide() && p.End().Code == 0 {
		n.state, n.member = Absent, false
		logger.Info("node has completed", "node", n.ID)
		return
	}
	exit := n.exit(p.End())
	r.unexpected = append(r.unexpected, exit)
	logger.Warn("node exited unexpectedly", "node", n.ID, "how", exit.How)
}

// noteRestart records an exit if the node's supervisor answers it with a restart, and reports whether it does.
func (r *roster) noteRestart(n *Node, end host.End, o *Options) bool {
	forgiven := o.FirstRequests.forgives(end)
	r.mu.Lock()
	defer r.mu.Unlock()
	if !n.role.Restarts(end.Code) && !forgiven || r.closing {
		return false
	}
	exit := n.exit(end)
	exit.Restarted, exit.Disturbed = true, forgiven
	if !end.Crashed {
		exit.Last = "" // there may be many of these, and each state in the journal repeats them
	}
	r.unexpected = append(r.unexpected, exit)
	o.Logger.Info("node exited, and is restarted", "node", n.ID, "how", exit.How)
	return true
}

// exit describes the end of a process that has just exited. The caller holds the roster's mutex.
func (n *Node) exit(end host.End) Exit {
	exit := Exit{
		Node: n.ID, Mono: record.Monotonic(), Clean: end.Code == 0, Code: end.ShellCode(), DiskFailed: n.owner.diskFailed,
		How: end.Text, Said: end.Said, Above: end.Above, Frame: end.Frame, Then: end.Then, Stdout: end.Stdout, Last: end.Last,
	}
	if disk := n.owner.disk; disk != nil && disk.Failed() > n.owner.failedBefore {
		exit.DiskFailed = true
	}
	if disk := n.owner.disk; disk != nil && !exit.Clean {
		disk.NoteFailure()
	}
	if !n.started.IsZero() {
		exit.Started = record.MonotonicAt(n.started)
	}
	if n.isSide() {
		exit.Process, exit.How = n.part, "process "+n.part+": "+exit.How
	}
	exit.Crashed = end.Crashed
	exit.OutOfMemory, exit.PortTaken = end.OutOfMemory, end.PortLost || end.PortInUse
	return exit
}

// noteBack records that a node or a side is ready again after its exits. The caller holds mu.
func (r *roster) noteBack(n *Node) {
	r.unexpected = slices.Clone(r.unexpected) // callers of Unexpected share the old array
	for i, e := range r.unexpected {
		if e.Node == n.ID && e.Back == 0 && (n.isSide() && e.Process == n.part || !n.isSide() && e.Process == "") {
			r.unexpected[i].Back = record.Monotonic()
		}
	}
}

// ProcessIDs returns the ids of the processes that were started for the nodes and have not ended.
func (c *Cluster) ProcessIDs() (ids []int) {
	all := c.withSides(c.nodes)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range all {
		if n.process != nil && !n.process.HasExited() {
			ids = append(ids, n.process.Pid())
		}
	}
	return ids
}

// Unexpected returns the exits that no method caused, also those that a supervisor has answered with a restart.
func (c *Cluster) Unexpected() []Exit {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.unexpected[:len(c.unexpected):len(c.unexpected)]
}

// AwaitExit waits until a node's process ends by itself. That exit is then no longer unexpected.
func (c *Cluster) AwaitExit(ctx context.Context, id string) (Exit, error) {
	nodes, err := c.find([]string{id})
	if err != nil {
		return Exit{}, err
	}
	n := nodes[0]
	c.mu.Lock()
	runs, ended := n.process != nil && !n.expected, n.ended
	c.mu.Unlock()
	if !runs {
		return Exit{}, fmt.Errorf("cannot wait for the exit of %s: it was stopped or has never run", id)
	}
	select {
	case <-ended:
	case <-ctx.Done():
		return Exit{}, fmt.Errorf("wait for the exit of %s: %w", id, ctx.Err())
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	i := len(c.unexpected) - 1 // the latest exit counts: earlier processes of the node may have exited too
	for i >= 0 && (c.unexpected[i].Node != id || c.unexpected[i].Process != "") {
		i--
	}
	if i < 0 {
		return Exit{}, fmt.Errorf("cannot wait for the exit of %s: an earlier call has returned it", id)
	}
	exit := c.unexpected[i]
	c.unexpected = slices.Delete(slices.Clone(c.unexpected), i, i+1)
	c.setStateLocked(n, Absent)
	return exit, nil
}
