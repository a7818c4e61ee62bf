package checklist

import (
	"slices"

	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// draft is a list while its surveys are made. Each template of the test commands needs its own. The first template comes last, and its
// run goes on with the faults.
type draft struct {
	templates []string // that still need theirs, without the first
	traffic   *blindspot.Traffic

	faults []listed.Fault
	rare   []string
	unseen blindspot.Set
}

func newDraft(sys *system.System, templates []string) draft {
	d := draft{traffic: blindspot.NewTraffic(servicesOf(sys)), unseen: blindspot.Set{}}
	if len(templates) > 1 {
		d.templates = templates[1:]
		d.unseen.Add(blindspot.SharedFaults, d.templates...)
	}
	return d
}

// template returns that of the next survey: see [listed.Fault].
func (d *draft) template() string {
	if len(d.templates) == 0 {
		return ""
	}
	return d.templates[len(d.templates)-1]
}

// add takes that survey, and reports whether it was the last. A fault of several templates belongs to the first of them.
func (d *draft) add(folder *runfolder.Folder, commands runfolder.Commands, source survey.Source) (isWhole bool, err error) {
	items, rare := survey.List(source)
	isListed := func(later listed.Fault) bool {
		return slices.ContainsFunc(items, func(i listed.Fault) bool { return i.Name() == later.Name() })
	}
	rare = append(withoutRowsOf(d.faults, rare), withoutRowsOf(items, d.rare)...)
	d.faults = append(listed.Under(d.template(), items), slices.DeleteFunc(d.faults, isListed)...)
	d.rare = slices.Compact(slices.Sorted(slices.Values(rare)))
	d.unseen = blindspot.Union(d.unseen, blindspot.OfTests(commands))
	d.unseen.Add(blindspot.ChangingCall, source.Survey.ChangingCalls()...)
	err = folder.EachRequest(d.traffic.Add)
	if len(d.templates) > 0 {
		d.templates = d.templates[:len(d.templates)-1]
		return false, err
	}
	d.unseen = blindspot.Union(d.unseen, d.traffic.Set(source.Repertoire.System.Roles, source.Completed))
	return true, err
}

// withoutRowsOf drops the rare effects of one template that another has faults for.
func withoutRowsOf(items []listed.Fault, rare []string) []string {
	return slices.DeleteFunc(rare, func(name string) bool {
		return slices.ContainsFunc(items, func(i listed.Fault) bool { return i.Kind == listed.LostReply && i.Place+": "+i.Subject == name })
	})
}

// withEachTest returns the plan of a survey that goes on to run tests alone; nil if it does not. The caller holds the lock.
func (r *surveying) withEachTest(folder *runfolder.Folder, selection runfolder.Selection, source survey.Source) (*plan.Plan, error) {
	l := r.list
	if r.surveyed == nil {
		r.surveyed = &source
		isPossible := l.draft.template() == "" && source.Survey.HasSites() && !l.isBrief
		mayPay := suite.IsCheaperAlone(0, l.c.Knowledge.SuiteTime) || source.Survey.IsTangled()
		if !isPossible || !mayPay {
			return nil, nil
		}
		l.runsEachTest = true
		return r.withSteps(listdriver.EachTest("each-test"))
	}
	if len(selection.Tests) == 0 {
		return nil, nil
	}
	reach, err := survey.NewReach(servicesOf(l.c.Repertoire.System), selection.Tests, folder.EachRequest)
	if err != nil {
		return nil, err
	}
	now, isWhole := reach.Complete(r.surveyed.Survey, l.earlier().Suite)
	if !isWhole {
		return r.withSteps(listdriver.EachTest("each-old-test"))
	}
	l.suite = now
	r.surveyed.Reach = reach
	return nil, nil
}

func (r *surveying) withSteps(steps []plan.Step) (*plan.Plan, error) {
	grown := *r.Plan
	grown.Timeline = slices.Concat(grown.Timeline, steps)
	return grown.Checked()
}

// endSurvey makes the list, unless another template needs its survey. The caller holds the lock.
func (r *surveying) endSurvey(folder *runfolder.Folder, commands runfolder.Commands) error {
	l, selection, source := r.list, commands.Selection, *r.surveyed
	if l.c.Knowledge.SuiteTime < suite.ShortPass && !source.Survey.IsTangled() { // nobody needs advice
		selection.WhyNot = ""
	}
	if source.Reach == nil {
		l.suite = memory.Suite{Calls: source.Survey.Calls()}
	} else {
		selection.Tests = source.Reach.Tests()
		l.stored.OneTest = source.Reach.TestTime()
		l.stored.Tests = l.suite.Names()
		l.c.Trials.KnowTests(l.stored.Tests)
	}
	isWhole, err := l.draft.add(folder, commands, source)
	r.isSpent = selection.IsSpoiled || !isWhole
	if err != nil || !isWhole {
		l.surveys = 0
		return err
	}
	return l.makeList(selection)
}
