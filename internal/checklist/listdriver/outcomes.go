package listdriver

import (
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial"
)

// This file has every outcome that a task can have. conclude.go chooses among those of a round, and decide.go carries them out.

// effect is what an outcome does to its task.
type effect int

const (
	settles  effect = iota // the task gets the outcome's result
	retries                // it has lost one of its tries; after the last, it gets the result
	releases               // it waits for another round, and loses no try
	waits                  // it stays in its round until the checkpoint
)

// outcome is a decision about a task, with its reason.
type outcome struct {
	name   string // stays the same, so that a reader can search for it
	effect effect
	reason string // the rule, in words

	result     listed.Result  // its Text says what was seen, also if the task does not get it
	kept       *listed.Result // the result that the task gets in place of that, with the paths of a run; may be nil
	needsSuite bool           // the next try runs all tests
}

func settled(name string, result listed.Result, reason string) outcome {
	return outcome{name: name, effect: settles, reason: reason, result: result}
}

// retried takes the text that the task gets if this was its last try.
func retried(name, text, reason string) outcome {
	return outcome{name: name, effect: retries, reason: reason, result: listed.Result{Standing: listed.Unjudged, Text: text}}
}

func released(name, seen, reason string) outcome {
	return outcome{name: name, effect: releases, reason: reason, result: listed.Result{Text: seen}}
}

func (o outcome) withSuite() outcome {
	o.needsSuite = true
	return o
}

// Outcomes of a fault in a round whose checkpoint has passed.

func survived() outcome {
	return settled("survived", listed.Result{Standing: listed.Survived}, "the fault had an effect, no test got a wrong result, and the next checkpoint passed")
}

func suiteWasStuck() outcome {
	return released("suite-was-stuck", "", "the tests were already failing after an earlier fault, so this one was not really tried")
}

func suiteDidNotRecover() outcome {
	return retried("suite-did-not-recover", "the suite did not pass between its runs with this fault: raise `recovery`",
		"the tests did not pass again after the fault, so their failure could not be compared with a run without it")
}

func hitAnotherTest() outcome {
	return released("hit-another-test", "", "the whole suite ran in place of the chosen test, so the fault hit another occurrence").withSuite()
}

// Outcomes of a fault that has met nothing.

func testTooShort() outcome {
	return released("test-too-short", "", "one test does not make the request often enough for a series of failures").withSuite()
}

func noChance() outcome {
	o := retried("no-chance", "the system gave it no chance", "the fault met nothing, and a sound system need not give it a chance")
	o.result.Standing = listed.NotApplicable
	return o
}

func shadowed() outcome {
	return released("shadowed", "", "the fault met nothing, but an earlier fault on the same link may have made the caller avoid it")
}

func stepNotMade(why string) outcome {
	return retried("step-not-made", "the step could not be carried out: "+why, "the fault could not be made")
}

func requestTooRare() outcome {
	return retried("request-too-rare", "no such request came while the fault waited for one: let the tests make it more often",
		"the fault met nothing: its request still comes in this run, but did not while the fault waited for it")
}

func requestStopped() outcome {
	return retried("request-stopped", "this request has stopped coming: let each run of the tests cause it, for example with new data",
		"the fault met nothing: the request came when the faults were listed, but no longer in this run")
}

// Outcomes of a wrong result.

func wrongResult(s trial.Symptom) outcome {
	return released("wrong-result", s.Summary, "a test got a wrong result with the fault, and passed without it; a new system must confirm that")
}

func waitsForOtherSite() outcome {
	return released("waits-for-other-site", "", "a test got a wrong result, but one at another site of this fault is confirmed first")
}

func knownWrongResult(s trial.Symptom) outcome {
	reason := "a test got a wrong result that is a known finding; the checkpoint shows whether the fault has done more harm"
	return outcome{name: "known-wrong-result", effect: waits, reason: reason, result: listed.Result{Text: s.Summary}}
}

func knownAndClean(s trial.Symptom) outcome {
	return settled("known", listed.Result{Standing: listed.Known, Text: s.Summary, Sightings: s.Sightings},
		"the wrong result is a known finding, and the next checkpoint passed without a warning")
}

func notConfirmedYet() outcome {
	return retried("not-confirmed-yet", "", "the wrong result did not recur on a new system; it may need a race or the other tests, so it gets another try")
}

func noTimeToConfirm(t *task) outcome {
	text := t.wrong.Summary + "; no time was left to confirm that on a new system"
	result := listed.Result{Standing: listed.Unjudged, Text: text, InDoubt: t.isDoubted, IsPartial: true, Sightings: t.wrong.Sightings}
	return settled("no-time-to-confirm", result, "the list ended before a new system could confirm the wrong result")
}

// Outcomes of a suspect that has gone wrong again, alone on a new system.

func confirmed(result listed.Result) outcome {
	return settled("confirmed", result, "a new system that had only this fault failed too")
}

func confirmedByOther(result listed.Result) outcome {
	return settled("same-failure", result, "a new system has confirmed the same wrong result for another fault or site")
}

func confirmedAsKnown(result listed.Result) outcome {
	return settled("known-alone", result, "on a new system that had only this fault, all that failed is a known finding")
}

// knownWithGap takes a result that is not [listed.Known]. It gets one more try, because it may have been chance.
func knownWithGap(result listed.Result, isFirstTry bool) outcome {
	o := settled("known-with-gap", result, "a known finding recurred, but another check gave no verdict, so a new bug could be hidden")
	if isFirstTry {
		o.effect = retries
	}
	return o
}

func confirmedInDoubt(news trial.Symptom, all []trial.Symptom) outcome {
	result := listed.Result{Standing: listed.Unjudged, Text: news.Summary, InDoubt: true, Sightings: trial.SightingsOf(all)}
	return settled("in-doubt", result, "a new system that had only this fault failed too, but that failure has an excuse, so it is no finding")
}

func leftOut(finding, cause string) outcome {
	result := listed.Result{Standing: listed.LeftOut, Text: "it would only repeat the finding at " + finding, Cause: cause}
	return settled("left-out", result, "a finding leaves the same request in the same state, so this fault is not tried until that is fixed")
}

func repeatsFinding(finding, cause string) outcome {
	o := leftOut(finding, cause)
	o.name = "repeats-finding"
	o.reason = "its round failed in the same way as a finding at the same place, so this fault is not tried alone until that is fixed"
	return o
}

func settledElsewhere() outcome {
	return released("settled-elsewhere", "", "another site has given this fault its result meanwhile")
}

func repeatNotNeeded() outcome {
	return released("repeat-not-needed", "", "a test has noticed the fault at another occurrence of this site, so this one is dropped")
}

// Warnings. Each takes the text that the fault's row gets.

func warned(name, text, reason string) outcome {
	return settled(name, listed.Result{Standing: listed.Warned, Text: text}, reason)
}

func wrongOnlyOnce(text string) outcome {
	return warned("not-confirmed", text, "a test got a wrong result on one system, but no new system confirmed that; so it is a warning, and no finding")
}

func oddAttempt(text string) outcome {
	return warned("odd-result", text, "a test or the work of a call showed something unusual under the fault, but nothing that proves a wrong result")
}

func checkWarned(text string) outcome {
	return warned("check-warned", text, "a check gave a warning that only this fault can have caused")
}

func checkpointNotConfirmed(text string) outcome {
	return warned("checkpoint-not-confirmed", text, "a checkpoint went wrong after this fault, but not when a new system had the fault alone")
}

func roundWarned(text string) outcome {
	return warned("round-warned", text, "a checkpoint warned, and no single fault of its round brought that back; any of them may have caused it")
}

func warnedEarlier(text string) outcome {
	return warned("warned-earlier", text, "an earlier call of this list had a warning here, which stands although it has not recurred")
}

func noTimeToBisectWarning(text string) outcome {
	return warned("warning-not-bisected", text+"; --shrink-for 0 leaves no time to find which fault causes that",
		"a checkpoint warned, and its round was not bisected")
}

// Outcomes of a whole round.

func bisected(faults int, symptom string) outcome {
	if faults == 1 {
		return released("bisected", symptom, "the checkpoint after this fault went wrong, so the fault is replayed alone on a new system")
	}
	return released("bisected", symptom, fmt.Sprintf("the checkpoint of a round of %d faults went wrong, so they are replayed in halves", faults))
}

func noTimeToBisect(faults int) outcome {
	text := fmt.Sprintf("a round of %s has failed, and --shrink-for 0 leaves no time to halve it", plural.Count(faults, "fault"))
	return settled("failure-not-bisected", listed.Result{Standing: listed.Unjudged, Text: text}, "a checkpoint failed, and its round was not bisected")
}

func roundSpoilt(seen string) outcome {
	return released("round-spoilt", seen, "the checkpoint did not pass cleanly, and another fault of the round may explain that")
}

func roundWithoutVerdict(summary string) outcome {
	return retried("no-verdict", summary, "the checkpoint gave no verdict on the faults before it")
}

func troubleBeforeFaults(summary string) outcome {
	return retried("trouble-before-faults", summary, "the run went wrong before any fault of the round had acted")
}

func afterTrouble() outcome {
	return released("after-trouble", "", "the system went wrong while the fault had not yet acted")
}

func runAbandoned() outcome {
	return released("run-abandoned", "", "the run was stopped before its checkpoint")
}

func givenUp(why string) outcome {
	return settled("given-up", listed.Result{Standing: listed.Unjudged, Text: why}, "faults of this kind cannot be made here")
}
