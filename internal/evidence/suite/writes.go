package suite

import (
	"cmp"
	"slices"
)

// Writes is about the requests of a try that may change something.
type Writes struct {
	Sent map[string]int `json:"sent,omitempty"` // by name; only a try that has failed keeps it
	// Errors has those of the try that are from such requests, and OfRemovals those from requests that take data away.
	// A failed attempt to connect may have been for either.
	Errors     []string `json:"errors,omitempty"`
	OfRemovals []string `json:"of_removals,omitempty"`
}

func (w *Writes) noteError(r Request) {
	if len(w.Errors) == mostErrors || slices.Contains(w.Errors, r.Error) {
		return
	}
	if r.Writes || r.Unsent {
		w.Errors = append(w.Errors, r.Error)
	}
	if r.Removes || r.Unsent {
		w.OfRemovals = append(w.OfRemovals, r.Error)
	}
}

// HasUnusual reports whether one of some errors of a try occurs in no calm pass, or not so often.
func (s Study) HasUnusual(t Try, errors []string) bool {
	t.Errors = errors
	return len(s.unusualErrors(t)) > 0
}

// MissingWrites returns the positions of those writes of a calm pass that the failed tests of a try may have left out, the likeliest first.
func MissingWrites(t Try, calm []Write) (positions []int) {
	usual := map[string]int{}
	for _, w := range calm {
		usual[w.Name]++
	}
	madeShare := func(at int) float64 { return float64(t.Writes.Sent[calm[at].Name]) / float64(usual[calm[at].Name]) }
	for at := range calm {
		if madeShare(at) < 1 {
			positions = append(positions, at)
		}
	}
	slices.SortStableFunc(positions, func(a, b int) int { return cmp.Compare(madeShare(a), madeShare(b)) })
	return positions
}
