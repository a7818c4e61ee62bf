package runner

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/internal/driver/builtin"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/network/route"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/internal/workload/checkers"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// clientStart is how long the first operation may take at least: clients can be programs that a busy machine has to start first.
const clientStart = 30 * time.Second

// chooseLoad connects the driver, and returns the workload with the options that the plan and the system give it.
func (r *run) chooseLoad(ctx context.Context) (w workload.Workload, o load.Options, err error) {
	s, l := &r.stage, r.plan.Load
	if !r.o.System.Has(system.Clients) {
		return w, o, errors.New("the system has no built-in clients: write `client` in its file")
	}
	if s.Driver = r.o.Driver; s.Driver == nil {
		if s.Driver, err = builtin.New(ctx, r.o.System.Client, s.Log); err != nil {
			return w, o, err
		}
	}
	if l.SharedClient {
		if err := r.shareClient(ctx); err != nil {
			return w, o, err
		}
	}
	if w, err = workload.Choose(cmp.Or(l.Workload, r.o.System.Client.DefaultWorkload()), workload.Offered(s.Driver)); err != nil {
		return w, o, err
	}
	o = load.Options{
		Driver: s.Driver, Clients: cmp.Or(l.Clients, defaultClients), Keys: l.Keys, Mix: map[load.Kind]int{}, Rate: l.Rate, Paused: l.Off, Seed: r.o.Seed,
		RequestTimeout: time.Duration(l.RequestTimeout), Deadline: time.Duration(l.Deadline),
		LikeJepsen: l.LikeJepsen, MaxTxnLength: l.MaxTxnLength, MaxWritesPerKey: l.MaxWritesPerKey,
		Data: l.Data, Skew: l.Skew, Preload: l.Preload, OpsPerKey: l.OpsPerKey, OpsPerClient: l.OpsPerClient, Readers: l.Readers,
		Bursts: time.Duration(l.Bursts),
		Logger: s.Log, Forget: true, Replicas: r.replicas, Patience: r.plan.Expect.Recovery.Or(r.o.System.Patience()),
	}
	if r.o.System.Client.FollowLeader {
		o.Leader = func() string { return s.Cluster.Snapshot().Leader() }
	}
	for kind, weight := range l.Mix {
		o.Mix[load.Kind(kind)] = weight
	}
	return w.Promising(r.o.System.Promises), o, nil
}

// startLoad starts the scraper, and the clients if the system has any.
func (r *run) startLoad(ctx context.Context) (err error) {
	s := &r.stage
	err = r.metrics.Start(r.record, s, r.plan)
	if err != nil || !r.o.System.Has(system.Clients) {
		return err
	}
	w, o, err := r.chooseLoad(ctx)
	if err != nil {
		return err
	}
	o.Record, o.Recall = r.record.History, r.record.Recall
	o.OnDone = func(op load.Operation) {
		r.watch.done(op)
		r.answers.add(op)
	}
	applied := w.Apply(o)
	r.redelivers = slices.Contains(w.Kinds(), load.Dequeue)
	r.answers.checks = checkers.NeedingLoad(w, r.o.System.Promises, *applied.Workload)
	r.record.Update(s.Cluster, func(state *runfolder.State) {
		state.Workload, state.Kinds, state.Clients, state.Start = w.Name, s.Driver.Kinds(), o.Clients, record.Monotonic()
	})
	if s.Load, err = load.Start(route.With(ctx, s.Cluster.Network().Entrance()), applied, r.endpoints); err != nil {
		return err
	}
	s.SetMark()
	return nil
}

const defaultClients = 8

// shareClient replaces the driver with one whose clients share a Go client. It is closed when ctx ends.
func (r *run) shareClient(ctx context.Context) error {
	own, ok := r.stage.Driver.(raftnode.RaftNode)
	if !ok {
		return errors.New("load.shared_client needs the driver raftnode: remove the key, or use that driver")
	}
	shared, err := own.Share(ctx, r.endpoints())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = shared.Close() }) // the run is over, so nobody needs the error
	r.stage.Driver = shared
	return nil
}

// awaitService waits until the system has executed an operation. A system that never does so cannot be judged. If the clients were never
// ready, that is not the system's fault.
func (r *run) awaitService(ctx context.Context, within time.Duration) error {
	if !r.plan.Load.Off && r.stage.Load != nil {
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		defer r.watch.doing.Wait("the first operation to succeed", within)()
		if r.o.System.Traits().ServesAtOnce {
			ctx, cancel = untilBroken(ctx, &r.stage)
			defer cancel()
		}
		if err := r.stage.Load.AwaitOK(ctx, 1); err != nil {
			if broken, is := errors.AsType[*stage.Violation](context.Cause(ctx)); is {
				return broken
			}
			what, history := "the first operation to succeed", r.stage.Load.History()
			if problem := load.FirstProblem(history, ""); problem != "" {
				what += "; " + problem
			}
			return stage.TimedOut(err, what, within, stage.MustHappen && !load.OnlyLocal(history))
		}
	}
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) { s.Served = true })
	return nil
}

// endpoints returns the nodes that clients can use: every one that has been started, even if it is down now.
func (r *run) endpoints() []load.Node {
	var nodes []load.Node
	for _, e := range r.stage.Cluster.Endpoints() {
		if e.Started && e.Serves {
			nodes = append(nodes, load.Node{ID: e.ID, URL: e.URL})
		}
	}
	return nodes
}

// endLoad ends the clients. Operations that are still running get an unknown outcome.
func (r *run) endLoad() {
	if r.stage.Load != nil {
		r.stage.Load.Stop()
	}
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) { s.End = cmp.Or(s.End, record.Monotonic()) })
	r.watch.loadEnded()
}
