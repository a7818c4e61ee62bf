package runner

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// This file chooses the network of a run. The rest of the runner asks only what that network can do.

// probeMachines tries only once, because the answer takes several processes.
var probeMachines = sync.OnceValue(func() error { return machine.Probe(machine.Machines) })

// whyNoMachines returns why the nodes of a run with these options cannot have machines of their own; "" if they can.
func whyNoMachines(o Options) string {
	switch {
	case o.NoMachines != "":
		return o.NoMachines
	case o.System.NeedsProxy():
		return "the proxy must read their messages"
	case o.Driver != nil:
		return "the test's own driver must reach them from outside"
	case o.Watch != nil:
		return ConsoleNeedsProxy
	}
	if err := probeMachines(); err != nil {
		return fmt.Sprintf("they cannot be made here (%v); harness doctor says how to allow them", err)
	}
	return ""
}

// stepNeedsProxy is why the nodes have no machines in a scenario for which [plan.Plan.NeedsProxy] holds.
const stepNeedsProxy = "a step of the scenario works only at the proxy"

// ConsoleNeedsProxy is why the nodes have no machines if somebody watches them.
const ConsoleNeedsProxy = "the console must reach them from outside"

// FallBack returns the options with a system that asks for machines only if it gets them, and otherwise with the reason in NoMachines. If
// p is nil, it decides for the system as a whole.
func FallBack(o Options, p *plan.Plan) Options {
	if p != nil && p.NeedsProxy(o.System) {
		o.NoMachines = cmp.Or(o.NoMachines, stepNeedsProxy)
	}
	if o.System.Machines {
		if o.NoMachines = whyNoMachines(o); o.NoMachines != "" {
			o.System = o.System.WithoutMachines()
		}
	}
	return o
}

// runOnNetwork carries out a fitted plan in a process that can make its network.
func runOnNetwork(ctx context.Context, p *plan.Plan, o Options, folder *runfolder.Folder) error {
	if o.System.Machines {
		return runInChild(ctx, p, o, folder)
	}
	return runHere(ctx, p, o, folder)
}

// chooseNetwork tells a cluster which network to make. It calls "connect" if it starts a proxy.
func (o Options) chooseNetwork(c *cluster.Options, connect func(url string) cluster.Proxy) {
	c.Machines, c.Switch = o.System.Machines, o.Switch
	c.Clients = c.Machines && o.System.Has(system.TestCommands)
	if o.Switch == nil || o.Watch != nil { // an observer is promised a proxy
		c.Connect = connect
	}
}
