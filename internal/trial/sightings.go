package trial

import (
	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/system"
	"whitewater/internal/trial/known"
)

// gistsOf says what has failed in a finding, in words that are the same in each run. Users commit them, so their form must stay.
func gistsOf(f check.Finding, id Identity) []string {
	source := check.Rows().Row(f.Check).Source
	switch {
	case len(f.Gists) > 0:
		return f.Gists
	case f.Kind == check.KindCrash && id.Broad != f.Check: // without its place, which moves when the code is edited
		return []string{phrase.WithoutValues(id.Broad)}
	case f.Kind == check.KindProperty, source == check.Answers, source == check.Protocol:
		return []string{id.Cause}
	}
	return []string{f.Check + ": " + phrase.WithoutValues(f.Summary)}
}

// After returns the symptom with its Sightings, given the faults of its run.
func (s Symptom) After(sys *system.System, faults []check.Fault) Symptom {
	names := known.FaultNames(sys, faults, s.Shown)
	s.Sightings = nil
	for _, gist := range s.gists {
		s.Sightings = append(s.Sightings, known.Sighting{Failed: gist, Faults: names})
	}
	return s
}
