package listpage

import (
	"fmt"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/campaign"
	"whitewater/internal/report/brief"
)

// Announcement returns the lines that say what a list will try.
func Announcement(list campaign.Listed) []string {
	text := fmt.Sprintf("started in %s; ", brief.Duration(max(1, list.Start.Round(time.Second).Seconds())))
	if list.Suite > 0 {
		text += fmt.Sprintf("the suite passes in %s; ", brief.Duration(max(0.1, list.Suite.Seconds())))
	}
	lines := []string{text + fmt.Sprintf("up to %s to try, in about %s", brief.Count(list.Faults, "fault"), brief.Roughly(list.Length))}
	if list.Since != nil {
		lines = append(lines, describeSince(*list.Since))
	}
	if text := describeSelection(list.Selection); text != "" {
		lines = append(lines, text)
	}
	for _, s := range list.NotCovered {
		lines = append(lines, gapOf(s).String())
	}
	return lines
}

// Suspicion says that one fault is being confirmed, or that the faults before a checkpoint are being halved.
func Suspicion(faults int, symptom string) string {
	text := fmt.Sprintf("searching %s for the cause of", brief.Count(faults, "fault"))
	if faults == 1 {
		text = "trying a fault again on a new system, to confirm"
	}
	return text + ": " + brief.Line(symptom)
}

// Discarding says that the faults of a round were made in vain. "seen" is what their run has shown, and may be empty.
func Discarding(faults int, reason, seen string) string {
	text := fmt.Sprintf("discarding a round of %s, because %s", brief.Count(faults, "fault"), reason)
	if seen == "" {
		return text
	}
	return text + ": " + brief.Line(seen)
}

// ProgressText is the progress of a checklist.
func ProgressText(p campaign.Progress) string {
	if p.List.Faults == 0 {
		return "learning what the system does"
	}
	text := fmt.Sprintf("%d of %s tried", p.List.Begun, brief.Count(p.List.Faults, "fault"))
	if p.List.Tried < p.List.Begun {
		text += fmt.Sprintf(", %d of them not yet in every call", p.List.Begun-p.List.Tried)
	}
	if p.List.Tried < p.List.Faults && p.List.Rest > 0 {
		text += ", the rest in about " + brief.Roughly(p.List.Rest)
	}
	if p.Failures > 0 {
		text += "; " + brief.Count(p.Failures, "finding")
	}
	return text
}

// WaitText says why the count of a checklist stands still, or returns "". It uses no outlook of a run, because that may name a step.
func WaitText(p campaign.Progress) string {
	for _, a := range p.Doing {
		switch {
		case a.Purpose != "":
			return "; " + a.Purpose
		case p.List.Faults > 0:
		case p.List.RunsEachTest:
			return "; running each test alone"
		case a.Waiting != "":
			return "; waiting for " + a.Waiting
		case a.Phase == "start":
			return "; starting the system"
		}
	}
	return ""
}

func describeSince(s campaign.Since) string {
	if s.HasUnblamed {
		return "the earlier list had a failure that no single fault showed, so all faults count as new"
	}
	return fmt.Sprintf("first come %s with an earlier finding, then %s that %s new or changed, then the oldest ticks",
		brief.Count(s.Findings, "fault"), brief.Digits(s.Changed), plural.Agree(s.Changed, "is", "are"))
}
