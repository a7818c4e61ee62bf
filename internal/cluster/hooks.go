package cluster

import (
	"context"
	"fmt"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/system"
)

// Docker takes a while to start a hook, and many rely on that head start of the main process. So one that fails early is repeated.
const hookDelay, hookPatience = 300 * time.Millisecond, 5 * time.Second

// runHooks runs the commands under post_start when Compose would, which is not when the engine restarts a service. Only in the first start
// is their failure an error: later, what they make may exist already.
func (s *starter) runHooks(ctx context.Context, n *Node) error {
	if n.isSide() || n.served && n.role.IsSupervised() {
		return nil
	}
	for i, hook := range n.role.PostStart {
		err := s.runHook(ctx, n, hook)
		for err != nil && ctx.Err() == nil && time.Since(n.started) < hookPatience {
			err = s.runHook(ctx, n, hook)
		}
		if err != nil && ctx.Err() == nil && !n.served && !n.process.HasExited() && s.crashed.Load() == nil {
			return &SettingsError{fmt.Errorf("command %d under post_start of %s has failed: %w", i+1, n.ID, err)}
		} else if err != nil {
			s.opts.Logger.Warn("a command under post_start has failed", "node", n.ID, "err", err)
		}
	}
	if len(n.role.PostStart) > 0 && !n.served && n.disk != nil { // they are a part of the first setup
		n.disk.Sync()
	}
	return nil
}

func (s *starter) runHook(ctx context.Context, n *Node, hook system.Hook) error {
	if err := sleep.For(ctx, hookDelay); err != nil {
		return err
	}
	log, err := n.host.Files().Append("post_start.log")
	if err != nil {
		return err
	}
	defer log.Close()
	cmd, err := visited{n.host.(host.Visitable), s.roster, n}.Visit(ctx, host.Visit{
		Words: hook.Run, User: hook.User, Dir: hook.WorkingDir, Env: system.Variables(hook.Env), Stdout: log, Stderr: log,
	})
	if err != nil {
		return err
	}
	if err := cmd.Wait(); err != nil {
		lines, _ := crash.Tail(log.Name(), 0) // the exit code must do without them
		return fmt.Errorf("%w: %s", err, crash.WithCause(lines, crash.CauseLine(lines)))
	}
	return nil
}
