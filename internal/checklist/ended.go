package checklist

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// aloneFile is the scenario with only one fault, beside the run of a warning.
const aloneFile = "alone.yaml"

// endedRun implements [listdriver.Ended] with the campaign's folder. The caller of each method holds its lock.
type endedRun struct {
	*listRun
	ran   trial.Case
	since time.Time // when the search for its fault began; zero: there is no search
}

func (e *endedRun) Symptoms(result runfolder.Result) []trial.Symptom {
	all := e.list.c.Findings.FailuresIn(result)
	if result.Verdict == check.Unknown {
		all = append(all, e.list.c.Findings.DoubtsIn(result)...)
	}
	return all
}

func (e *endedRun) Named(message string) []check.Fault {
	return findings.FaultsNamedBy(message, e.Dir, e.ran.Result.Faults)
}

// ResultOfKnown lets no known symptom stand in for the other checks: if one has a new doubt, or could not look, the fault is unjudged.
func (e *endedRun) ResultOfKnown(first trial.Symptom) listed.Result {
	k, result := e.list.c.Findings, e.ran.Result
	o := listed.Result{Standing: listed.Known, Text: first.Summary}
	o.Sightings = trial.SightingsOf(slices.Concat(k.FailuresIn(result), k.DoubtsIn(result)))
	gap := ""
	commands, _ := (&runfolder.Folder{Dir: e.Dir}).Commands() // the judge has read them
	if err := trial.MissedFinalCheck(commands); err != nil {
		gap = err.Error()
	}
	for _, f := range result.Findings {
		isDoubt := runfolder.IsDoubt(f)
		isKnownDoubt := isDoubt && k.Knows(trial.SymptomOf(f).After(e.list.c.Repertoire.System, result.Faults))
		if f.Verdict != check.Unknown || isKnownDoubt {
			continue
		}
		if isDoubt && !judge.BlamesHost(f.Excuse) && !result.Starved {
			o.InDoubt = true
			gap = f.Summary
			break
		}
		gap = cmp.Or(gap, f.Summary)
	}
	if gap != "" {
		o.Standing = listed.Unjudged
		o.Text = phrase.Cut("beside a known finding: "+gap, campaign.MaxSummary)
	}
	return o
}

// BeginSearch lets the rounds that outlast the search share one allowance. The first finding gets its whole time.
func (e *endedRun) BeginSearch(isOnly bool) time.Time {
	e.since = time.Now()
	isFirst := isOnly && e.list.c.Findings.Progress().Failures == 0
	if end := e.list.endOfOvertime(); e.since.After(end) && !isFirst {
		e.since = end
	}
	return e.since
}

func (e *endedRun) KeepFor(i listed.Fault, alone *plan.Plan, o listed.Result) (_ listed.Result, err error) {
	c, dir := e.list.c, e.Dir
	o.Folder, err = c.Folder.KeepFor(i.Name(), o, dir)
	if err != nil {
		return o, err
	}
	kept := filepath.Join(c.Folder.Dir, o.Folder)
	o.Command = c.Command
	o.Scenario = aloneFile
	o.Text = strings.ReplaceAll(o.Text, dir, kept)
	text, err := describedAs(alone, i).Marshal()
	if err != nil {
		return o, err
	}
	return o, errors.Join(c.Findings.ReportOn(kept), os.WriteFile(filepath.Join(kept, aloneFile), text, 0o644))
}

func describedAs(p *plan.Plan, i listed.Fault) *plan.Plan {
	described := *p
	described.Description = "One fault of a checklist: " + i.String() + "."
	return &described
}

func (e *endedRun) Record(result runfolder.Result, doubts []trial.Doubt) (err error) {
	ran := e.ran
	ran.Result = result
	ran.Doubts = doubts
	if result.Verdict == check.Unknown && !e.since.IsZero() {
		err = e.list.c.KeepWarned(&campaignfolder.Run{Warnings: campaign.WarningsOf(ran.Spec.Plan, result)}, e.Dir)
	}
	return errors.Join(err, e.LiveRun.Record(ran, result.Faults, findings.Blame{Since: e.since}), e.Discard())
}

func (e *endedRun) KeepFinding(i listed.Fault, s trial.Symptom) (cause string, _ error) {
	ran := e.ran
	ran.Spec.Plan = describedAs(ran.Spec.Plan, i)
	err := e.LiveRun.Record(ran, ran.Result.Faults, findings.Blame{Fault: i.Name(), Symptom: s, Since: e.BeginSearch(false)})
	return e.Run.Cause, err
}

func (e *endedRun) Discard() error { return os.RemoveAll(e.Dir) }
