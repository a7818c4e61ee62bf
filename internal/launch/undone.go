package launch

import (
	"errors"
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

var errEndedEarly = errors.New("the scenario ended early, so its later steps are untried: give that fault a scenario of its own, or use `harness checklist`")

// leftUndone says what a run that has failed did not get to; nil if it has made all its steps and last checks.
func leftUndone(p *plan.Plan, dir string) error {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return err
	}
	course, err := folder.Course()
	if err != nil {
		return err
	}
	commands, err := folder.Commands()
	if err != nil {
		return err
	}
	return undoneIn(p, course, commands)
}

func undoneIn(p *plan.Plan, course runfolder.Course, commands runfolder.Commands) error {
	endsSteps := func(x runfolder.Problem) bool {
		isOfStep := x.Where == plan.FindTimeline || x.Place.Step != ""
		return x.Kind == runfolder.Abandoned || x.Where == plan.FindStart || (isOfStep && !p.KeepGoing)
	}
	if course.Ending != runfolder.Completed || slices.ContainsFunc(course.Problems, endsSteps) {
		return errEndedEarly
	}
	return trial.MissedFinalCheck(commands)
}
