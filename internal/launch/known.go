package launch

import (
	"reflect"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/known"
)

// excuseKnown marks a finding that the list accepts, and its warning.
const excuseKnown = "known"

// sightingsOf returns what a list needs to accept a finding; nil if it is neither a failure nor a doubt about the system.
func (s *Launcher) sightingsOf(f check.Finding, faults []check.Fault) (all []known.Sighting) {
	isDoubt := runfolder.IsDoubt(f) && !judge.BlamesHost(f.Excuse)
	if isDoubt || f.Excuse == excuseKnown {
		f.Verdict = check.Fail
	}
	for _, symptom := range trial.Symptoms([]check.Finding{f}) {
		all = append(all, symptom.After(s.System, faults).Sightings...)
	}
	return all
}

// acceptKnown turns the listed findings of a result into warnings, and draws its verdict from the others. The run's folder keeps its own.
// "undone" is [leftUndone].
func (s *Launcher) acceptKnown(p *plan.Plan, r *runfolder.Result, undone func(*plan.Plan, string) error) {
	if p.ExpectFail != nil || !r.Listed || r.Interrupted { // more than its findings has decided
		return
	}
	var seen []known.Sighting
	r.Findings = slices.Clone(r.Findings)
	for i, f := range r.Findings {
		own := s.sightingsOf(f, r.Faults)
		seen = append(seen, own...)
		r.Findings[i] = trial.WithSummary(f, s.Accepted.Headline(f.Summary, own))
		if s.Accepted.Covers(own) {
			r.Findings[i].Verdict = check.Allowed
			r.Findings[i].Excuse = excuseKnown
		}
	}
	matched, _ := s.Accepted.Split(seen)
	if len(matched) == 0 {
		return
	}
	var warnings []runfolder.Warning
	for _, text := range s.Accepted.Cautions(seen) {
		warnings = append(warnings, runfolder.Warning{Check: runfolder.KnownWarning, Text: text})
	}
	for _, e := range matched {
		warnings = append(warnings, runfolder.Warning{Check: runfolder.KnownWarning, Text: e.String()})
	}
	if err := undone(p, r.Folder); err != nil {
		r.Findings = append(r.Findings, check.Finding{Check: plan.FindTimeline, Verdict: check.Unknown, Summary: "after a known finding, " + err.Error()})
	}
	r.Warnings = append(warnings, r.Warnings...)
	concludeAgain(r)
}

func concludeAgain(r *runfolder.Result) {
	r.Story = "" // it may be about a known finding

	r.Verdict = check.Worst(append([]check.Finding{{Verdict: check.Pass}}, r.Findings...)) // the known one may be the only finding
	if r.Verdict == check.Pass {
		r.Summary = "only known findings"
		r.Listed = false
		return
	}
	var words []string
	for _, f := range r.Findings {
		if f.Verdict == r.Verdict {
			words = append(words, f.Check+": "+f.Summary)
		}
	}
	r.Summary = strings.Join(words, "; ")
}

// adviseOnKnown prints an entry for each new finding, and names the entries whose fault was made without their failure.
func (s *Launcher) adviseOnKnown(results []runfolder.Result, screen *terminal.Terminal) {
	var all knownFindings
	for _, r := range results {
		all.add(s, r)
	}
	all.advise(s, screen)
}

// knownFindings collects what runs show about the list of known findings. It holds nothing twice, because a series has many runs.
type knownFindings struct {
	seen []known.Sighting
	news []known.Sighting // those that the list does not accept
	made []string         // names of faults
}

func (k *knownFindings) add(s *Launcher, r runfolder.Result) {
	if s.KnownFindings == "" {
		return
	}
	if r.Verdict != check.Unknown {
		k.made = appendNew(k.made, known.FaultNames(s.System, r.Faults, 0))
	}
	for _, f := range r.Findings {
		own := s.sightingsOf(f, r.Faults)
		k.seen = appendNew(k.seen, own)
		if r.Listed {
			k.news = appendNew(k.news, s.Accepted.Unlisted(own))
		}
	}
}

func appendNew[T any](list, more []T) []T {
	for _, x := range more {
		if !slices.ContainsFunc(list, func(old T) bool { return reflect.DeepEqual(old, x) }) {
			list = append(list, x)
		}
	}
	return list
}

func (k *knownFindings) advise(s *Launcher, screen *terminal.Terminal) {
	if text := known.Proposal(k.news); text != "" {
		screen.Table(text)
	}
	_, stale := s.Accepted.Split(k.seen)
	for _, e := range stale {
		if e.HasFault(k.made) {
			screen.Warn(e.StaleNote())
		}
	}
}
