package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// maxNamed is how many faults a story names.
const maxNamed = 2

// faultsBefore returns, by time, the faults that began before a failure came to light.
func (r *Run) faultsBefore(failed *Check) (all []*Fault) {
	for i := range r.Faults {
		if failed == nil || failed.At == nil || r.Faults[i].From <= *cmp.Or(failed.Seen, failed.At) {
			all = append(all, &r.Faults[i])
		}
	}
	slices.SortStableFunc(all, func(a, b *Fault) int { return cmp.Compare(a.From, b.From) })
	return all
}

// suspects returns the faults that the story of a failure with faults at requests may name: all, if they are few, or else those whose
// requests carry an identifier from its message.
func (r *Run) suspects(failed *Check) []*Fault {
	all := r.faultsBefore(failed)
	if failed == nil || !slices.ContainsFunc(all, func(f *Fault) bool { return f.hit != nil }) {
		return nil
	}
	carrying := slices.DeleteFunc(slices.Clone(all), func(f *Fault) bool { return f.carries == "" })
	if len(textsOf(all)) <= maxNamed && len(textsOf(carrying)) < len(textsOf(all)) {
		return all
	}
	return carrying
}

func textsOf(faults []*Fault) (texts []string) {
	for _, f := range faults {
		if !slices.Contains(texts, f.Text) {
			texts = append(texts, f.Text)
		}
	}
	return texts
}

// afterSuspects makes a sentence of what a check has said.
func (r *Run) afterSuspects(said string) string {
	texts := textsOf(r.Requests.suspects)
	switch {
	case len(texts) == 0 || strings.Contains(said, texts[0]):
		return said + "."
	case len(texts) <= maxNamed:
		return said + " after " + strings.Join(texts, ", and ") + "."
	}
	var carried []string
	for _, f := range r.Requests.suspects {
		carried = append(carried, f.carries)
	}
	slices.Sort(carried)
	return fmt.Sprintf("%s after %d faults at requests that carry %s. In the first, %s.", said, len(carried), strings.Join(slices.Compact(carried), " or "), texts[0])
}

// foldedFaults returns the faults at requests that are no suspects, if they would crowd all else out of Run.Course.
func (r *Run) foldedFaults() []*Fault {
	const many = 8
	all := slices.DeleteFunc(r.faultsBefore(nil), func(f *Fault) bool { return f.hit == nil || slices.Contains(r.Requests.suspects, f) })
	if len(all) < many {
		return nil
	}
	return all
}
