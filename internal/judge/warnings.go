package judge

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// warnings returns what deserves a look in a run, whatever its verdict is. Each text comes once.
func (j *judgment) warnings(findings []check.Finding) (all []runfolder.Warning) {
	findings = slices.DeleteFunc(slices.Clone(findings), j.disks.isIntendedExit)
	for _, w := range slices.Concat(
		j.steady.warnings(), allowedFailures(findings), j.suite.warningsOfAttempts(), j.suite.warnings(), j.tries.latePasses(), notedPasses(findings), j.untestedNodes(),
		j.instruments.stuckSkips(),
	) {
		if !slices.ContainsFunc(all, func(known runfolder.Warning) bool { return known.Text == w.Text }) {
			all = append(all, w)
		}
	}
	return all
}

// isUsual reports whether an excuse applies in nearly every run of a sound system.
func isUsual(excuse string) bool { return excuse == "suite-as-load" || excuse == "tried-again" }

// allowedFailures returns the failures that an excuse or the lack of a promise has let through. Of those that recur, it takes the first.
func allowedFailures(findings []check.Finding) (all []runfolder.Warning) {
	type kind struct{ check, excuse, node, place string }
	seen := map[kind]bool{}
	for _, f := range findings {
		if f.Verdict != check.Allowed || isUsual(f.Excuse) {
			continue
		}
		key := kind{f.Check, f.Excuse, f.Node, f.Place.Code}
		if f.Kind == check.KindCommand { // each try has a place of its own
			key.place = ""
		}
		if f.Excuse == "" || !seen[key] {
			all = append(all, warningOf(f))
		}
		seen[key] = true
	}
	return all
}

func warningOf(f check.Finding) runfolder.Warning {
	w := runfolder.Warning{Check: f.Check, Text: cmp.Or(strings.Join(f.Notes, "; "), f.Summary)}
	if advice := writes.Advice(f); advice != "" {
		w.Text += ". " + strings.TrimSuffix(advice, ".")
	}
	if f.Excuse == excuseLeftovers || f.Excuse == excuseFlaky { // it is about no fault, and its remedy must not be cut off
		const longestQuote = 170
		w.Text = strings.Replace(w.Text, f.Said, phrase.Cut(f.Said, longestQuote), 1)
	} else if f.Seen == 0 {
		w.When = f.When
	} else if f.Kind != writes.KindUnclear { // an unclear change may need no fault
		w.Since = f.When
		w.Until = f.Seen
	}
	return w
}

// remarksOnMethod reports whether the notes of a check only say how the run was watched.
func remarksOnMethod(f check.Finding) bool {
	return f.Check == nameInstruments || f.Check == plan.FindMetrics
}

func notedPasses(findings []check.Finding) (all []runfolder.Warning) {
	for _, f := range findings {
		if f.Verdict == check.Allowed || remarksOnMethod(f) {
			continue
		}
		for _, note := range f.Notes {
			all = append(all, runfolder.Warning{Check: f.Check, Text: note, When: f.When})
		}
	}
	return all
}

func (j *judgment) untestedNodes() (all []runfolder.Warning) {
	for _, n := range j.course.Nodes {
		if n.Untested {
			text := n.ID + " never served as its image says, and was taken for a job or a worker: a healthcheck of its own settles that"
			all = append(all, runfolder.Warning{Check: plan.FindStart, Text: text})
		}
	}
	return all
}
