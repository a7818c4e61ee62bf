package runner

import (
	"context"
	"errors"
	"log/slog"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/recording"
	"whitewater/pkg/harness/load"
)

// Standing is a cluster that was started as for a run, and stays up. Only the output of its nodes is recorded.
type Standing struct {
	run        run
	stopDating func() error
}

// Stand starts the cluster of a plan, and ignores its timeline. "prepare" completes the cluster's options. If the system asks for
// machines, the caller must be a process of package child. The folder must exist. After an error no process is left.
func Stand(ctx context.Context, p *plan.Plan, o Options, log *slog.Logger, prepare func(*cluster.Options)) (*Standing, error) {
	s := &Standing{run{plan: p.Fit(o.System), o: o, stage: stage.Stage{System: o.System, Log: log}}, recording.DateOutput(&runfolder.Folder{Dir: o.Dir})}
	if err := s.run.startCluster(ctx, func(o *cluster.Options) {
		o.NoEvents = true
		prepare(o)
	}); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Cluster returns the nodes.
func (s *Standing) Cluster() *cluster.Cluster { return s.run.stage.Cluster }

// Proxy returns the proxy between the nodes. On machines, its Client is nil.
func (s *Standing) Proxy() proxy.Control { return s.run.stage.Net }

// StartLoad starts the plan's clients with the system's workload. They call "done" after each operation, until ctx ends.
func (s *Standing) StartLoad(ctx context.Context, done func(load.Operation)) (*load.Load, error) {
	w, o, err := s.run.chooseLoad(ctx)
	if err != nil {
		return nil, err
	}
	o.OnDone = done
	return load.Start(ctx, w.Apply(o), s.run.endpoints)
}

// Stop lets the running nodes end cleanly.
func (s *Standing) Stop(ctx context.Context) error {
	return s.Cluster().Stop(ctx, s.run.stage.Nodes(stage.IsRunning))
}

// Close ends all processes.
func (s *Standing) Close() error {
	if s.Proxy().Client != nil {
		s.Proxy().Close()
	}
	if s.Cluster() == nil {
		return s.stopDating()
	}
	return errors.Join(s.Cluster().Close(), s.stopDating())
}
