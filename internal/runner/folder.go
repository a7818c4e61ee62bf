package runner

import (
	"context"
	"errors"
	"time"

	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/recording"
	"whitewater/pkg/harness/record"
)

// createFolder writes the files that say what a run is about to do.
func createFolder(ctx context.Context, p *plan.Plan, o Options) (*runfolder.Folder, error) {
	systemText, systemErr := runfolder.SystemText(o.System)
	planText, planErr := p.Marshal()
	if err := errors.Join(systemErr, planErr); err != nil {
		return nil, err
	}
	d := runfolder.Description{System: systemText, Plan: planText, Scenario: p.Source()}
	if d.Scenario == nil {
		d.Scenario = planText
	}
	return runfolder.Create(o.Dir, runfolder.Manifest{
		Scenario: p.Name, Seed: o.Seed, Again: o.Again, Try: o.Try, Started: time.Now(), Clock: record.Monotonic(), Programs: recording.Programs(ctx, p, o.System, o.Bin, o.ProxyCommand),
		NoMachines: o.NoMachines,
	}, d)
}
