package launch

import (
	"context"
	"path/filepath"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/hunt/control"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/scenario"
)

// control makes the control runs for the leading failure of a run with the options o, and adds their outcome to its result.
func (s *Suite) control(ctx context.Context, p *scenario.Scenario, o scenario.Options, result *scenario.Result) error {
	table := check.Rows()
	i := table.Leading(result.Findings)
	if i < 0 || ctx.Err() != nil {
		return ctx.Err()
	}
	first := result.Findings[i]
	_, err := control.Failure{
		System: s.System, Plan: p, Result: *result, Dir: o.Dir, Work: o.Dir + ".work",
		Is: func(f check.Finding) bool {
			alike := f.Check == first.Check || f.Kind == check.KindCrash && first.Kind == f.Kind || table.SameFamily(f.Check, first.Check)
			return alike && f.Place.Code == first.Place.Code && (f.Kind != check.KindProperty || f.Said == first.Said)
		},
		Run: func(ctx context.Context, p *scenario.Scenario, dir string) (scenario.Result, error) {
			return s.Once(ctx, p, scenario.Options{Dir: dir, Seed: o.Seed, Progress: func(now scenario.Progress) {
				now.Phase = "control"
				o.Progress(now)
			}})
		},
		Report: func(dir string) error {
			_, err := ReportMoved(dir, s.Typed()+" "+shell.Quote(filepath.Join(dir, runfolder.ScenarioFile)))
			return err
		},
	}.Control(ctx)
	if err != nil {
		return err
	}
	folder := &runfolder.Folder{Dir: o.Dir}
	if err := folder.AddControl(result); err != nil {
		return err
	}
	return folder.WriteResult(*result)
}
