package trial

import (
	"context"

	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// Execute runs a plan and judges it, without any follow-up. If the context ends, the run is judged as far as it got. The result reports failures of the cluster.
// An error means that the harness failed, for instance because it cannot write to the folder, or that the nodes reject the flags of the
// scenario (a [*cluster.SettingsError]). All processes have ended when Execute returns.
func Execute(ctx context.Context, p *plan.Plan, o runner.Options) (runfolder.Result, error) {
	o.System = o.System.OrDefault()
	if o.Decided == nil && p.ExpectFail != nil && o.StepPause == 0 {
		o.Decided = judge.Caught
	} else if o.Decided == nil && p.BestEffort {
		o.Decided = judge.Failed
	}
	if _, err := runner.Run(ctx, p, o); err != nil {
		return runfolder.Result{}, err
	}
	return judge.Rewrite(context.WithoutCancel(ctx), o.Dir)
}
