package hunt_test

import (
	"context"
	"slices"
	"sync"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/hunt"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/judge"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// tested is a world whose bugs only a test sees. Each step is a pass of its suite.
type tested struct {
	says     map[string]string // by the request whose reply is lost
	isHidden bool              // beside another fault, a wrong result is only a warning
	isRacy   bool              // it does not show with one fault
	misleads bool              // the other faults of that pass look guilty, if there are any

	faults sync.Map // by folder
}

func (w *tested) Run(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
	if s.Experiment != nil {
		return trial.Outcome{Study: suite.Study{Complete: true}}, nil
	}
	outcome, err := world{}.run(ctx, s)
	outcome.NeedsStudy = !outcome.Result.Interrupted
	w.faults.Store(s.Dir, outcome.Result.Faults)
	return outcome, err
}

func (w *tested) Rejudge(_ context.Context, dir string, _ suite.Record) (trial.Outcome, error) {
	stored, _ := w.faults.Load(dir)
	faults, _ := stored.([]check.Fault)
	var findings []check.Finding
	var oddities []judge.Oddity
	for _, f := range faults {
		if f.Request == nil || f.Request.Then != request.LoseReply || w.says[f.Request.Name] == "" {
			continue
		}
		o := w.oddityAfter(f, faults)
		if w.isRacy && len(o.During) == 1 {
			continue
		}
		oddities = append(oddities, o)
		if o.Grade == judge.WrongResult {
			findings = append(findings, check.Finding{Check: plan.FindCommand, Verdict: check.Fail, Summary: o.Said, When: o.Warning.When})
		}
	}
	outcome := trialtest.Finding(findings...)
	outcome.Result.Faults = faults
	outcome.Oddities = oddities
	return outcome, (&runfolder.Folder{Dir: dir}).WriteResult(outcome.Result)
}

func (w *tested) oddityAfter(f check.Fault, all []check.Fault) judge.Oddity {
	pass := slices.DeleteFunc(slices.Clone(all), func(other check.Fault) bool { return other.Name != f.Name })
	o := judge.Oddity{Said: w.says[f.Request.Name], Grade: judge.WrongResult, During: pass, Unnoticed: pass}
	o.Warning = runfolder.Warning{Check: plan.FindCommand, Text: o.Said, When: pass[len(pass)-1].From}
	if w.isHidden && len(pass) > 1 {
		o.Grade = judge.Unexplained
	}
	if w.isRacy {
		o.Unnoticed = []check.Fault{f}
	}
	if w.misleads {
		o.Unnoticed = slices.DeleteFunc(slices.Clone(pass), func(other check.Fault) bool { return w.says[other.Request.Name] != "" })
	}
	return o
}

func TestList_TracesTheFailureOfATestToItsFault(t *testing.T) {
	one, two := map[string]string{charge: "twice"}, map[string]string{charge: "twice", receipt: "unsent"}
	for name, c := range map[string]struct {
		*tested
		want []string
	}{
		"plain":                     {&tested{says: one}, []string{chargeLost}},
		"hidden by other errors":    {&tested{says: one, isHidden: true}, []string{chargeLost}},
		"not among the likely":      {&tested{says: one, misleads: true}, []string{chargeLost}},
		"two, not among the likely": {&tested{says: map[string]string{charge: "twice", commit: "unsent"}, misleads: true}, []string{commitLost, chargeLost}},
		"two on one link":           {&tested{says: two}, []string{chargeLost, receiptLost}},
		"two that hide each other":  {&tested{says: two, isHidden: true}, []string{chargeLost, receiptLost}},
	} {
		t.Run(name, func(t *testing.T) {
			folder := world{change: func(o *hunt.Options) { o.Trials = trial.New(c.tested, o.Drawer.System) }}.list(t)
			h := wantList(t, folder, check.Fail, checklist.Failed, c.want...)
			if len(h.Failures) != len(c.want) || h.Checklist.Count(checklist.Survived) != h.Checklist.Size()-len(c.want) {
				t.Errorf("the failures are %+v, and the list is %+v", h.Failures, h.Checklist)
			}
		})
	}
}

func TestList_GivesNoTickToTheOnlySuspectOfAFailedRound(t *testing.T) {
	racy := &tested{says: map[string]string{charge: "twice"}, isRacy: true}
	folder := world{change: func(o *hunt.Options) { o.Trials = trial.New(racy, o.Drawer.System) }}.list(t)
	h := wantList(t, folder, check.Fail, checklist.Warned, chargeLost)
	if !slices.ContainsFunc(h.Checklist.Entries, func(e checklist.Entry) bool { return e.Cause == h.Failures[0].Cause }) {
		t.Error("the warning does not lead to the failure")
	}
}
