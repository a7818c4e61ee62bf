package scenario

import (
	"cmp"
	"context"
	"slices"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/check"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system/image"
	"whitewater/pkg/bearer"
)

// What a run takes and returns.
type (
	Options   = runner.Options
	Progress  = runner.Progress
	Live      = runner.Live
	Observer  = runner.Observer
	Network   = proxy.Control
	Result    = runfolder.Result
	Leader    = runfolder.Leader
	Caught    = runfolder.Caught
	ClockMove = runfolder.ClockMove
)

// ConnectChaos returns the network of the chaosproxy whose control API is at baseURL. token is "" if the API needs none.
func ConnectChaos(baseURL string, token bearer.Token) Network {
	return proxy.Connect(baseURL, token)
}

// Main must be called first in the main function of a program that calls [Run], and in TestMain. Run starts the executable again, for
// machines and for disks that can fail. In such a process, Main does not return.
func Main() {
	disk.Main() // programs may also call it alone, so it has its own list: the launcher and the tracer
	reexec.Main(slices.Concat(runner.Helpers(), machine.Helpers(), container.Helpers(), image.Helpers(), ids.Helpers())...)
}

// Run runs a scenario and judges it. If the context ends, the run is judged as far as it got. The result reports failures of the cluster.
// An error means that the harness failed, for instance because it cannot write to the folder, or that the nodes reject the flags of the
// scenario (a [*cluster.SettingsError]). All processes have ended when Run returns.
func Run(ctx context.Context, s *Scenario, o Options) (Result, error) {
	o.System = o.System.OrDefault()
	if o.Decided == nil && s.ExpectFail != nil && o.StepPause == 0 {
		o.Decided = judge.Caught
	} else if o.Decided == nil && s.BestEffort {
		o.Decided = judge.Failed
	}
	if _, err := runner.Run(ctx, s, o); err != nil {
		return Result{}, err
	}
	return Check(context.WithoutCancel(ctx), o.Dir)
}

// Check judges the run in a folder, and replaces its result.json. The folder may be one that an earlier release wrote.
func Check(ctx context.Context, dir string) (Result, error) { return CheckBy(ctx, dir, nil) }

// CheckBy is like [Check], but judges by other promises than those of the run's system, if any are given.
func CheckBy(ctx context.Context, dir string, promises []string) (Result, error) {
	return CheckWithin(ctx, dir, promises, check.Limits{})
}

// CheckWithin is like [CheckBy], with other limits for the search for a linearization.
func CheckWithin(ctx context.Context, dir string, promises []string, limits check.Limits) (Result, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return Result{}, err
	}
	result, err := judge.FolderWithin(ctx, folder, limits, promises...)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return Result{}, err
	}
	if err := folder.AddControl(&result); err != nil {
		return Result{}, err
	}
	return result, folder.WriteResult(result)
}
