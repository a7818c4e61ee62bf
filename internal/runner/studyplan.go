package runner

import (
	"context"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/app"
)

// leastPatience is how long a study waits at least for a request of the suite.
const leastPatience = 2 * time.Second

// StudyPlan returns the plan of a run that makes the experiments with a system's suite, and its Options.StudyPatience. The system is set up
// as in another plan. "slowest" is how long the requests took of the tries that are in question.
func StudyPlan(like *plan.Plan, slowest time.Duration) (_ *plan.Plan, patience time.Duration, err error) {
	p, err := plan.Parse("study.yaml", []byte("name: study\nload: {off: true}\ntimeline: [{await: {ops: 1}}]\n"))
	if err != nil {
		return nil, 0, err
	}
	p.Cluster = like.Cluster
	p.Cluster.Instruments = nil
	p.Cluster.TrueTime = true
	p.Load.Template = like.Load.Template
	return p, max(leastPatience, slowest*3/2), nil
}

// study takes the place of the timeline.
func (r *run) study(ctx context.Context) error {
	r.phase("calibration of the suite", 0)
	study := app.Study(ctx, r.setting(), app.StudyOptions{
		Suite: r.commands, Requests: &r.requests, Patience: r.o.StudyPatience, Scope: r.o.StudyScope, EndFaults: r.endFaults,
	})
	if ctx.Err() != nil {
		return nil
	}
	return r.record.Folder.WriteJSON(runfolder.SuiteFile, suite.Record{Study: study})
}
