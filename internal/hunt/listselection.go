package hunt

import (
	"slices"

	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// withEachTest returns the plan of a survey that goes on to run each test alone; nil if it does not. A hunt has no time for that.
// The caller holds mu.
func (r *listRun) withEachTest(source survey.Source) (*plan.Plan, error) {
	h := r.hunt
	isWorthIt := h.knowledge.suiteTime >= suite.ShortPass || source.Survey.IsTangled()
	if r.surveyed != nil || !h.o.OnlyList || h.list.draft.template() != "" || !source.Survey.HasSites() || !isWorthIt {
		return nil, nil
	}
	r.surveyed = &source
	h.progress.RunsEachTest = true
	grown := *r.plan
	grown.Timeline = slices.Concat(grown.Timeline, listdriver.EachTest())
	return grown.Checked()
}

// endSurvey makes the list, unless another template needs its survey. The caller holds mu.
func (r *listRun) endSurvey(folder *runfolder.Folder, commands runfolder.Commands, source survey.Source) (err error) {
	h, selection := r.hunt, commands.Selection
	if r.surveyed != nil {
		source = *r.surveyed
	}
	if len(selection.Tests) > 0 {
		source.Reach, err = survey.NewReach(servicesOf(h.system), selection.Tests, folder.EachRequest)
		if err != nil {
			return err
		}
		source.Reach.Untangle(source.Survey)
		h.list.stored.OneTest = source.Reach.TestTime()
		for _, t := range selection.Tests {
			h.list.stored.Tests = append(h.list.stored.Tests, t.Name)
		}
		h.o.Trials.KnowTests(h.list.stored.Tests)
	}
	isWhole, err := h.list.draft.add(folder, commands, source)
	r.isSpent = selection.IsSpoiled || !isWhole
	if err != nil || !isWhole {
		h.list.surveys = 0
		return err
	}
	return h.makeList(selection)
}
