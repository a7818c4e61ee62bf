package cluster

import (
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"slices"

	"whitewater/internal/cluster/host"
)

// Visits returns a function that finds the first of some nodes whose main process runs, whether or not it is ready. It may be called from
// any goroutine.
func Visits(c *Cluster) func(ids []string) (host.Visitable, error) {
	return func(ids []string) (host.Visitable, error) {
		nodes, err := c.find(ids)
		for _, n := range nodes {
			on, ok := n.host.(host.Visitable)
			v := visited{on, &c.roster, n}
			_, why := v.variables()
			if ok && why == nil {
				return v, nil
			}
			err = cmp.Or(err, why)
		}
		return nil, cmp.Or(err, ErrUnknownNode)
	}
}

// visited is the host of a node. Its visits get the variables of the main process.
type visited struct {
	host.Visitable
	roster *roster
	node   *Node
}

// variables returns those of the main process, or an error if that does not run.
func (v visited) variables() ([]string, error) {
	v.roster.mu.Lock()
	main, state, env := current(v.node.process), v.node.state, v.node.spec.Env
	v.roster.mu.Unlock()
	switch {
	case main == nil || main.HasExited():
		return nil, fmt.Errorf("%s does not run: read its logs, or restart it", v.node.ID)
	case state == Paused:
		return nil, fmt.Errorf("%s is paused: resume it first", v.node.ID)
	}
	return env, nil
}

// Visit implements [host.Visitable].
func (v visited) Visit(ctx context.Context, command host.Visit) (*exec.Cmd, error) {
	v.node.starts.Lock()
	defer v.node.starts.Unlock()
	env, err := v.variables()
	if err != nil {
		return nil, err
	}
	command.Env = slices.Concat(env, command.Env)
	return v.Visitable.Visit(ctx, command)
}
