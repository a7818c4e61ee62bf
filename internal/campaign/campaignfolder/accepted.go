package campaignfolder

import (
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial/known"
)

// SetAccepted replaces Manifest.Accepted and Proposes. If the entries change, the faults whose result may depend on it are tried again.
// The caller must have the lock.
func (f *Folder) SetAccepted(accepted known.List, proposes bool) error {
	if !slices.Equal(accepted, f.Manifest.Accepted) {
		if err := f.reopen(); err != nil {
			return err
		}
	}
	return f.Update(func(m *Manifest) {
		m.Accepted = accepted
		m.Proposes = proposes
	})
}

// reopen forgets the results in the checklist that may depend on which failures the user knows.
func (f *Folder) reopen() error {
	list, err := f.Checklist()
	if err != nil || list == nil {
		return err
	}
	for i, e := range list.Entries {
		if e.InDoubt || slices.Contains([]listed.Standing{listed.Failed, listed.Known, listed.LeftOut}, e.Standing) {
			list.Entries[i] = listed.Result{Fault: e.Fault}
		}
	}
	return f.SaveChecklist(*list)
}

// presentCauses maps the cause of each finding of a checklist to the one under which its fault counts now. They can differ once the fault
// was reopened. It leaves out a fault that counts under none of the open failures.
func presentCauses(list *Checklist, all, open []Failure) map[string]string {
	if list == nil {
		return nil
	}
	present := map[string]string{}
	for _, e := range list.Entries {
		if !slices.ContainsFunc(open, func(f Failure) bool { return f.Cause == e.Cause }) {
			continue
		}
		present[e.Cause] = e.Cause
		for _, f := range all {
			if f.Item == e.Name() && present[f.Cause] == "" {
				present[f.Cause] = e.Cause
			}
		}
	}
	return present
}

// compareWithAccepted finds the entries that the user's list lacks, and notes what has become of those that it has.
func (s *Summary) compareWithAccepted(m Manifest, runs []Run) {
	var open, seen []known.Sighting
	for _, g := range slices.Concat(s.Failures, s.InDoubt) {
		if g.Failure != nil {
			open = append(open, g.Failure.Sightings...)
		} else if i := slices.IndexFunc(runs, func(r Run) bool { return r.Number == g.First }); i >= 0 {
			open = append(open, runs[i].sightings()...)
		}
	}
	if s.Checklist != nil {
		for _, e := range s.Checklist.Entries {
			seen = append(seen, e.Sightings...)
			if e.InDoubt || e.Standing == listed.Failed {
				open = append(open, e.Sightings...)
			}
		}
	}
	for _, r := range runs {
		seen = append(seen, r.sightings()...)
	}
	s.Unlisted = m.Accepted.Unlisted(open)
	matched, stale := m.Accepted.Split(append(seen, open...))
	for _, e := range matched {
		s.Notes = append(s.Notes, "accepted: "+e.String())
	}
	s.Notes = append(s.Notes, m.Accepted.Cautions(seen)...)
	isOneShard := m.Shard != 0 && m.Shards > 1
	hasGaps := s.Checklist != nil && s.Checklist.Unfinished()+s.Checklist.Count(listed.LeftOut) > 0
	if isOneShard || hasGaps || len(s.Missing) > 0 || s.Passed+s.Failed == 0 {
		return
	}
	for _, e := range stale {
		s.Notes = append(s.Notes, e.StaleNote())
	}
}

func (r Run) sightings() (all []known.Sighting) {
	for _, f := range r.Findings {
		all = append(all, f.Sightings...)
	}
	for _, d := range r.Doubts {
		all = append(all, d.Sightings...)
	}
	return all
}
