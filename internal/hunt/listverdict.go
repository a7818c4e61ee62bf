package hunt

import (
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
)

// made returns the items of a round whose faults have had an effect up to a moment, and the others.
func made(round *checklist.Round, faults []check.Fault, until int64) (hit, missed []checklist.Item) {
	for _, i := range round.Items {
		isOf := func(f check.Fault) bool {
			of, found := round.ItemOf(f)
			return found && of.Name() == i.Name() && f.From <= until
		}
		if slices.ContainsFunc(faults, isOf) {
			hit = append(hit, i)
		} else {
			missed = append(missed, i)
		}
	}
	return hit, missed
}

// shownAt returns when the first thing that went wrong in a run came to light.
func shownAt(result runfolder.Result) int64 {
	shown := int64(math.MaxInt64)
	for _, f := range result.Findings {
		if f.Verdict == result.Verdict && f.When != 0 {
			shown = min(shown, max(f.When, f.Seen))
		}
	}
	return shown
}

// conclude gives the items of a run their outcomes, or makes them suspects. The caller holds mu.
func (r *listRun) conclude(ran trial.Case, source checklist.Source) error {
	h, board := r.hunt, r.hunt.list.board
	if len(r.rounds) == 0 {
		h.list.isMoot = ran.Result.Verdict == check.Fail && !trial.FailedToStart(ran.Result)
		return r.record(ran, ran.Result.Faults, h.noteFailure)
	}
	h.list.learnStarts(&runfolder.Folder{Dir: ran.Spec.Dir}, cmp.Or(max(0, r.turn.length()), h.list.startTime))
	h.list.hasOneRound = h.list.hasOneRound || r.hasWritingCheck(ran.Spec.Dir)
	h.addFollowUps(source, ran.Result.Faults)
	ran.Result = r.softened(ran.Result)
	if wrong := r.onlyWrongResults(ran); len(wrong) > 0 {
		return r.concludeWrongResults(ran, source, wrong)
	}
	result := ran.Result
	first, last := len(r.rounds), len(r.rounds) // the rounds that may have caused what has gone wrong
	if result.Verdict != check.Pass {
		first = troubledRound(r.plan, result)
		last = max(first, roundAt(r.plan, result, shownAt(result)))
	}
	h.list.showsLate = h.list.showsLate || first < last
	var suspects, others []checklist.Item
	for n, round := range r.rounds {
		hit, missed := made(round, result.Faults, math.MaxInt64)
		switch {
		case n < first:
			board.Forgive(missed, hit)
			r.retryMissed(missed, source, result)
			if err := r.concludeRound(n, hit, nil, ran); err != nil {
				return err
			}
		case n <= last:
			isLater := func(f check.Fault) bool { return f.From > shownAt(result) }
			hit = within(round.Items, r.itemsOf(slices.DeleteFunc(slices.Clone(result.Faults), isLater)))
			suspects = append(suspects, hit...)
			others = append(others, without(round.Items, hit)...)
		default:
			board.Release(round.Items...)
		}
	}
	if result.Verdict == check.Pass {
		return r.record(ran, result.Faults, h.noteFailure)
	}
	return r.concludeTrouble(ran, source, r.rounds[first], suspects, others)
}

func (r *listRun) hasWritingCheck(dir string) bool {
	commands, _ := (&runfolder.Folder{Dir: dir}).Commands() // the judge has read them
	return slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
}

// softened turns what has gone wrong into a warning, if only faults that the user has not asked for can have caused it.
func (r *listRun) softened(result runfolder.Result) runfolder.Result {
	isTroubled := result.Verdict == check.Fail || (runfolder.KindOfUnknown(result) == runfolder.InDoubt && !result.Starved)
	hit, _ := made(r.rounds[0], result.Faults, shownAt(result)) // such faults have a run of their own
	if !isTroubled || len(hit) == 0 || !hit[0].OnlyWarns {
		return result
	}
	at := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == result.Verdict && f.Check == plan.FindRecovery })
	if at < 0 {
		at = slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == result.Verdict })
	}
	f := result.Findings[at]
	const advice = ". Give its client a timeout; --faults=+forget makes this a failure"
	result.Warnings = append(slices.Clone(result.Warnings), runfolder.Warning{Check: plan.FindRecovery, Text: phrase.Cut(f.Summary, maxSummary-len(advice)) + advice, When: shownAt(result)})
	result.Verdict = check.Pass
	return result
}

// retryMissed takes the items whose faults have met nothing.
func (r *listRun) retryMissed(missed []checklist.Item, source checklist.Source, result runfolder.Result) {
	for _, i := range checklist.Retargeted(source, missed) {
		o := checklist.Outcome{Standing: checklist.NotApplicable, Text: "the system gave it no chance"}
		switch {
		case i.IsOptional:
		case i.Aim.Then == "":
			o = checklist.Outcome{Standing: checklist.Unjudged, Text: "the step could not be carried out: " + cmp.Or(result.Steps.FirstSkipped, "it had no effect")}
		case len(result.Faults) > 0 && source.Survey.CameSince(i, result.Faults[0].From):
			o = checklist.Outcome{Standing: checklist.Unjudged, Text: "no such request came while the fault waited for one: let the tests make it more often"}
		default:
			o = checklist.Outcome{Standing: checklist.Unjudged, Text: "this request has stopped coming: let the tests cause it in each pass, for example with new data"}
		}
		r.hunt.list.board.Retry(i, o)
	}
}

// keepFor settles an item with a warning or a doubt, and keeps its run. The caller holds mu.
func (h *Hunt) keepFor(i checklist.Item, o checklist.Outcome, dir string, settle func(checklist.Item, checklist.Outcome)) (err error) {
	o.Folder, err = h.o.Folder.KeepFor(i.Name(), dir)
	if err != nil {
		return err
	}
	o.Command = h.o.Command
	o.Text = strings.ReplaceAll(o.Text, dir, filepath.Join(h.o.Folder.Dir, o.Folder))
	settle(i, o)
	h.announce(checklist.Entry{Item: i, Outcome: o})
	kept := filepath.Join(h.o.Folder.Dir, o.Folder)
	_, err = h.o.Report(kept, h.o.Command+" "+shell.Quote(filepath.Join(kept, runfolder.ScenarioFile)))
	return err
}

func (h *Hunt) announce(e checklist.Entry) {
	if h.o.Settled != nil {
		h.o.Settled(e)
	}
}

// concludeTrouble takes the items of the rounds that have not passed. "others" had no effect before that showed.
func (r *listRun) concludeTrouble(ran trial.Case, source checklist.Source, round *checklist.Round, suspects, others []checklist.Item) error {
	h, l, result := r.hunt, r.hunt.list, ran.Result
	ran.Spec.Plan = untilShown(r.plan, result)
	isInDoubt := runfolder.KindOfUnknown(result) == runfolder.InDoubt
	unjudged := checklist.Outcome{Standing: checklist.Unjudged, Text: phrase.Cut(result.Summary, maxSummary)}
	isNoise := result.Verdict != check.Fail && (!isInDoubt || result.Starved || judge.NeedsLongerWatch(result))
	hit, _ := made(round, result.Faults, math.MaxInt64)
	if len(suspects)+len(hit) == 0 && result.Verdict != check.Fail && !isInDoubt && !trial.FailedToStart(result) {
		r.retryMissed(others, source, result)
		return nil
	}
	if len(suspects) == 0 {
		suspects = others
		others = nil
		isNoise = true
	}
	l.board.Release(others...)
	if isNoise {
		for _, i := range suspects {
			l.board.Retry(i, unjudged)
		}
		return r.record(ran, result.Faults, h.noteFailure)
	}
	if h.o.ShrinkFor == 0 && result.Verdict == check.Fail {
		unjudged.Text = fmt.Sprintf("a round of %d faults has failed, and --shrink-for 0 leaves no time to try them one by one", len(suspects))
		l.board.Settle(unjudged, suspects...)
		return r.record(ran, result.Faults, h.noteFailure)
	}
	return r.narrow(ran, trouble{round: round, suspects: suspects})
}

// named returns the items that a message points at: by an identifier that their requests have carried, or else as the last before a crash.
func (r *listRun) named(message string, ran trial.Case, among []checklist.Item) []checklist.Item {
	faults := faultsNamedBy(message, ran.Spec.Dir, ran.Result.Faults)
	if i := slices.IndexFunc(ran.Result.Findings, func(f check.Finding) bool { return f.Kind == check.KindCrash && f.Verdict != check.Pass }); i >= 0 {
		for _, f := range slices.Backward(ran.Result.Faults) {
			if f.From <= ran.Result.Findings[i].When && f.HadEffect() {
				faults = append(faults, f)
				break
			}
		}
	}
	return within(r.itemsOf(faults), among)
}
