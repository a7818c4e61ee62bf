package cluster

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/system"
)

// Preview shows the files of a node in an image. It takes the system of that node.
func Preview(own *system.System) (container.Preview, error) {
	img, err := imageOf(own)
	return container.NewPreview(img, own), err
}

// guest starts commands beside the main process of a node, with its variables, as docker exec does.
type guest struct {
	host.Host
	node  *Node
	main  host.Process
	env   []string
	clock *tracer.Tracer // nil: the node has the true time
}

// Enter waits until a node of a service runs. It returns a host for commands in that node, and a channel that is closed when its main
// process has ended. It may be called from any goroutine.
func (c *Cluster) Enter(ctx context.Context, service string) (_ host.Host, gone <-chan struct{}, _ error) {
	for {
		for _, n := range c.nodes {
			c.mu.Lock()
			main, runs, clock := current(n.process), n.state == Running, n.tracer
			c.mu.Unlock()
			if !c.opts.Clocks {
				clock = nil
			}
			if n.role.Name == service && runs && !main.HasExited() {
				return guest{n.host, n, main, c.starter.spec(n).Env, clock}, main.Exited(), nil
			}
		}
		select {
		case <-time.After(readyPoll):
		case <-ctx.Done():
			return nil, nil, fmt.Errorf("the service %s does not run", service)
		}
	}
}

func (g guest) Start(c host.Command) (host.Process, error) {
	g.node.starts.Lock()
	defer g.node.starts.Unlock()
	if g.main.HasExited() {
		return nil, fmt.Errorf("%s has ended", g.node.ID)
	}
	c.Env, c.Tracer, c.Guest = slices.Concat(g.env, c.Env), g.clock, true
	return g.Host.Start(c)
}
