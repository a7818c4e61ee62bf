package campaign

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// These limit the record of a run.
const (
	mostWarnings    = 10
	mostFaultsNamed = 8 // the last before a warning
)

// WarningsOf leaves out that faults did not hit. That is usual in drawn plans, and the hunt names the kinds that never do.
func WarningsOf(p *plan.Plan, result runfolder.Result) (all []campaignfolder.Warning) {
	for _, w := range result.Warnings {
		if w.Check != check.NameLoad && len(all) < mostWarnings {
			all = append(all, campaignfolder.Warning{Check: w.Check, Text: phrase.Cut(w.Text, MaxSummary), After: faultsBefore(p, result, w.When)})
		}
	}
	return all
}

// faultsBefore names the faults of a moment's round that had begun by then. For 0, it names those of all rounds.
func faultsBefore(p *plan.Plan, result runfolder.Result, when int64) (names []string) {
	round := RoundAt(p, result, when)
	for _, f := range result.Faults {
		isBefore := f.From <= cmp.Or(when, math.MaxInt64) && (when == 0 || plan.RoundOf(p, f.Name) == round)
		if name := nameOfFault(f); isBefore && f.HadEffect() && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if more := len(names) - mostFaultsNamed; more > 0 {
		return append([]string{"…"}, names[more:]...)
	}
	return names
}

// nameOfFault leaves out the name of its step, which the hunt has made up.
func nameOfFault(f check.Fault) string {
	f.Name = ""
	if f.Request != nil && f.Request.Times > 0 && f.Effect[stage.EffectHits] > 1 {
		f.Target += fmt.Sprintf(", %.0f times in a row", f.Effect[stage.EffectHits])
	}
	return phrase.Cut(f.String(), MaxSummary/4)
}

// KeepWarned keeps a run that has passed as the example of its new warnings, each with its report. The caller holds the lock.
func (c *Campaign) KeepWarned(run *campaignfolder.Run, dir string) error {
	kept, err := c.Folder.KeepWarned(run.Warnings, dir)
	if err != nil {
		return err
	}
	for _, dir := range kept {
		if err := c.Findings.ReportOn(dir); err != nil {
			return err
		}
	}
	return nil
}
