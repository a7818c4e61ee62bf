package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"

	"whitewater/internal/check"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/launch"
	"whitewater/internal/trial"
)

// RunAndHold runs the scenarios of a launcher. After a failure, it keeps that run's nodes up until ctx ends. Of the options, it uses Dir,
// Publish and FreePorts.
func RunAndHold(ctx context.Context, f Options, s *launch.Launcher, out io.Writer) (check.Verdict, error) {
	if _, err := claim(f.Dir); err != nil {
		return "", err
	}
	ports, err := f.publish(s.System, "") // a port that is taken must not cost a whole run
	if err != nil {
		return "", err
	}
	if err := ports.Close(); err != nil {
		return "", err
	}
	s.Holder = &trial.Holder{}
	defer runtime.KeepAlive(s) // it keeps its images in the cache
	verdict, err := s.Run(ctx, out)
	kept := s.Holder.Kept()
	if kept == nil {
		return verdict, err
	}
	if verdict != check.Pass && ctx.Err() == nil {
		err = errors.Join(err, hold(ctx, f, s, kept, out))
	}
	return verdict, errors.Join(err, kept.Release())
}

// hold lets the other commands find the nodes of a run, until ctx ends.
func hold(ctx context.Context, f Options, s *launch.Launcher, kept *trial.Kept, out io.Writer) (err error) {
	state, stateErr := ownState()
	nodes, nodesErr := rosterOfRun(kept.Folder)
	_, err = claim(f.Dir) // another cluster may have started meanwhile
	if err := errors.Join(stateErr, nodesErr, err); err != nil {
		return err
	}
	state.Socket, state.Run = attach.Address(kept.Socket), kept.Folder
	ports, err := f.publish(s.System, state.Socket)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ports.Close(), removeState(f.Dir)) }()
	if err := errors.Join(nodes.write(f.Dir), writeJSON(statePath(f.Dir), state)); err != nil {
		return err
	}
	if _, err := fmt.Fprintf(out, "\nThe system of %s still runs. In another terminal:\n%sstop   %s, or Ctrl-C here\n",
		kept.Folder, waysInside(s.System, nodes.all(), f.Dir, ports.Ports), withDir("down", f.Dir)); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}
