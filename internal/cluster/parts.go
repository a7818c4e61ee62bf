package cluster

import (
	"context"
	"fmt"
	"slices"
	"syscall"

	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// Part is one of the processes that a system file gives a node, with everything that it has started.
type Part struct {
	Node    string
	Process string // system.MainProcess, or a name from System.Processes
}

func (p Part) String() string { return p.Process + " of " + p.Node }

// Parts acts on single processes of a cluster's nodes.
type Parts struct {
	*starter
}

// Parts returns what acts on single processes.
func (c *Cluster) Parts() Parts { return Parts{&c.starter} }

// In returns the processes of all nodes that are in one of the states. The state of a node is that of its main process.
func (c Parts) In(states ...State) []Part {
	r := c.roster
	r.mu.Lock()
	defer r.mu.Unlock()
	var parts []Part
	for _, n := range r.nodes {
		for _, p := range append([]*Node{n}, n.sides...) {
			if n.state != Absent && slices.Contains(states, p.state) {
				parts = append(parts, Part{n.ID, p.part})
			}
		}
	}
	return parts
}

// Living returns the processes that have not ended. One that never became ready is among them, although it counts as down.
func Living(c *Cluster) (parts []Part) {
	all := c.withSides(c.nodes)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range all {
		if n.process != nil && !n.process.HasExited() {
			parts = append(parts, Part{n.ID, n.part})
		}
	}
	return parts
}

// Kill is like [Cluster.Kill] for single processes. The other processes of their nodes go on.
func (c Parts) Kill(parts []Part) error {
	found, err := c.expect(parts)
	if err != nil {
		return err
	}
	return c.roster.kill(found)
}

// Stop is like [Cluster.Stop] for single processes.
func (c Parts) Stop(ctx context.Context, parts []Part) error {
	found, err := c.expect(parts)
	if err != nil {
		return err
	}
	return c.roster.stop(ctx, found, c.opts)
}

// Pause is like [Cluster.Pause] for single processes.
func (c Parts) Pause(ctx context.Context, parts []Part) error {
	found, err := c.find("pause", parts, Running)
	if err == nil {
		err = c.roster.signalAll(found, syscall.SIGSTOP, Paused)
	}
	if err != nil {
		return err
	}
	return awaitStop(ctx, found)
}

// PauseAlone is like [Parts.Pause], but the children of the processes go on.
func (c Parts) PauseAlone(ctx context.Context, parts []Part) error {
	found, err := c.find("pause", parts, Running)
	for _, n := range found {
		if err := n.process.PauseAlone(ctx); err != nil {
			return fmt.Errorf("pause %s: %w", n.title(), err)
		}
		c.roster.setState(n, Paused)
	}
	return err
}

// Resume continues paused processes.
func (c Parts) Resume(parts []Part) error {
	found, err := c.find("resume", parts, Paused)
	if err != nil {
		return err
	}
	return c.roster.signalAll(found, syscall.SIGCONT, Running)
}

// Restart is like [Cluster.Restart] for single processes.
func (c Parts) Restart(ctx context.Context, parts []Part) error {
	found, err := c.find("restart", parts, Running, Paused, Down)
	if err != nil {
		return err
	}
	return c.startAll(ctx, found)
}

func (c Parts) find(action string, parts []Part, states ...State) ([]*Node, error) {
	r := c.roster
	var found []*Node
	for _, part := range parts {
		if !slices.Contains(c.In(states...), part) {
			return nil, fmt.Errorf("cannot %s the process %s: there is none that is %s", action, part, states[0])
		}
		n := r.nodes[slices.Index(r.Nodes(), part.Node)]
		if i := slices.IndexFunc(n.sides, func(side *Node) bool { return side.part == part.Process }); i >= 0 {
			n = n.sides[i]
		}
		found = append(found, n)
	}
	return found, nil
}

func (c Parts) expect(parts []Part) ([]*Node, error) {
	r := c.roster
	found, err := c.find("end", parts, Running, Paused)
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range found {
		n.expected = true
	}
	return found, err
}

// addSides gives a node the further processes of its system.
func (n *Node) addSides() {
	server := n.system.Server()
	n.part, n.owner, n.helper = system.MainProcess, n, server != system.MainProcess
	for _, name := range n.system.ProcessNames()[1:] {
		n.sides = append(n.sides, &Node{
			ID: n.ID, Dir: n.Dir, system: n.system, role: n.role, host: n.host, place: n.place, state: Down, part: name, owner: n, helper: name != server,
		})
	}
}

// server returns the process of a node that clients call.
func (n *Node) server() *Node {
	if i := slices.IndexFunc(n.sides, func(side *Node) bool { return !side.helper }); i >= 0 {
		return n.sides[i]
	}
	return n
}

func (n *Node) isSide() bool { return n.owner != nil && n.owner != n }

// title names the process in errors.
func (n *Node) title() string {
	if n.isSide() {
		return "the process " + Part{n.ID, n.part}.String()
	}
	return n.ID
}

// withSides returns the nodes and then their further processes, if these are in one of the states. Without states, it returns all.
func (r *roster) withSides(nodes []*Node, states ...State) []*Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := slices.Clone(nodes)
	for _, n := range nodes {
		for _, side := range n.sides {
			if len(states) == 0 || slices.Contains(states, side.state) {
				all = append(all, side)
			}
		}
	}
	return all
}

// endSides kills the further processes of a node.
func (r *roster) endSides(n *Node) error {
	for _, side := range n.sides {
		if err := r.endPrevious(side); err != nil {
			return err
		}
	}
	return nil
}

// startSide starts one of the further processes of a node.
func (s *starter) startSide(ctx context.Context, side *Node) error {
	n := side.owner
	spec := s.spec(n)
	own := spec.Processes[side.part]
	program, err := n.program(own.Command[0])
	if err != nil {
		return err
	}
	return s.run(ctx, side, system.Node{Ready: own.Ready}, host.Command{
		Name: side.title(), Logs: side.part + ".", Program: program, Args: own.Command[1:],
		Env: append(spec.Env, system.Variables(own.Env)...), Ready: readyLine(own.Ready), Disk: s.diskOf(n),
	})
}

// register tells the network that a process belongs to a node.
func (s *starter) register(ctx context.Context, node, part string, p host.Process) error {
	if part == system.MainProcess {
		part = ""
	}
	return s.network.Started(ctx, node, part, p.Pid())
}
