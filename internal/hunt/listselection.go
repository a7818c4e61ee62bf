package hunt

import (
	"errors"
	"slices"
	"time"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// shortSuite is the time below which a suite is hardly longer than the start of its runner.
const shortSuite = 3 * time.Second

// withEachTest returns the plan of a survey that goes on to run each test alone; nil if it does not. A hunt has no time for that.
// The caller holds mu.
func (r *listRun) withEachTest(source checklist.Source) (*plan.Plan, error) {
	h := r.hunt
	if r.surveyed != nil || !h.o.OnlyList || !source.Survey.HasSites() || h.knowledge.suiteTime < shortSuite {
		return nil, nil
	}
	r.surveyed = &source
	h.progress.RunsEachTest = true
	grown := *r.plan
	grown.Timeline = slices.Concat(grown.Timeline, checklist.EachTest())
	return grown.Checked()
}

// endSurvey makes the list. The caller holds mu.
func (r *listRun) endSurvey(folder *runfolder.Folder, source checklist.Source) error {
	h := r.hunt
	if r.surveyed != nil {
		source = *r.surveyed
	}
	commands, err := folder.Commands()
	selection := commands.Selection
	if err == nil && len(selection.Tests) > 0 {
		source.Reach, err = checklist.NewReach(servicesOf(h.system), selection.Tests, folder.EachRequest)
		source.Reach.Untangle(source.Survey)
		h.list.stored.OneTest = source.Reach.TestTime()
	}
	r.isSpoiled = selection.IsSpoiled
	unseen, unseenErr := h.blindSpots(folder, source)
	return errors.Join(err, unseenErr, h.makeList(source, unseen, selection))
}
