package runner

import (
	"context"
	"errors"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// Held is the cluster of a run that has ended. Nothing is recorded any more, but the nodes still write their logs and data.
type Held struct {
	Socket  string       // where harness exec reaches it
	Release func() error // ends all its processes; it must be called once
}

// runAndHold carries out a fitted plan, and opens the socket that Options.Hold needs.
func runAndHold(ctx context.Context, p *plan.Plan, o Options, folder *runfolder.Folder) error {
	if o.Hold == nil {
		return runOnNetwork(ctx, p, o, folder)
	}
	socket, address, err := attach.Listen()
	if err != nil {
		return err
	}
	defer func() { _ = socket.Close() }() // whoever serves it has a copy
	take := o.Hold
	o.socket, o.Hold = socket, func(h Held) {
		take(Held{string(address), func() error { return errors.Join(h.Release(), folder.HideSecrets(o.System)) }})
	}
	return runOnNetwork(ctx, p, o, folder)
}

// holdUnstarted keeps a cluster that has not started properly, if the options ask for that. c may be nil.
func (r *run) holdUnstarted(c *cluster.Cluster) (kept bool) {
	if r.o.Hold != nil && c != nil {
		r.held = c
	}
	return r.held != nil
}

// holdIfFailed reports whether the nodes must go on running. It is called when nothing is left but to stop them.
func (r *run) holdIfFailed(ctx context.Context) bool {
	if r.o.Hold == nil || r.o.Decided == nil {
		return false
	}
	r.stage.Record(r.stage.Ledger.Open()...)
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) { s.Ending = runfolder.Completed }) // so that all evidence counts
	if r.o.Decided(ctx, r.record.Folder) {
		r.held = r.stage.Cluster
	}
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) { s.Ending = "" })
	return r.held != nil
}

// handOver gives the cluster that was kept to Options.Hold.
func (r *run) handOver() error {
	if r.held == nil {
		return nil
	}
	stop, err := attach.Serve(r.o.socket, r.held, r.o.System.Secrets)
	if err != nil {
		return errors.Join(err, r.held.Close())
	}
	r.o.Hold(Held{Release: func() error {
		stop()
		return r.held.Close()
	}})
	return nil
}
