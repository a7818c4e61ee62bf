package campaignfolder

import (
	"cmp"
	"slices"
)

// Property is something that a system claims about itself, with an assertion or a rule about its metrics.
type Property struct {
	Key     string `json:"key"`  // the same in all shards
	Kind    string `json:"kind"` // such as always or sometimes
	Message string `json:"message"`
	Code    string `json:"code,omitempty"` // its place in the system's source
	Cause   string `json:"cause"`          // of a run that breaks it
}

// Shown has the keys of properties, by what a run has shown of them.
type Shown struct {
	Held      []string `json:"held,omitempty"`
	Broken    []string `json:"broken,omitempty"`
	Excused   []string `json:"excused,omitempty"`    // false, but a fault of the disk or the machine may be the cause
	NeverTrue []string `json:"never_true,omitempty"` // they must be true once, and were only false
}

// The values of Tally.Outcome, in the order in which a reader needs them.
const (
	Broken       = "broken"
	NeverReached = "never reached"
	Excused      = "excused" // it was only seen to be false, and a fault of the disk or the machine may be the cause
	Held         = "held"
)

// Tally is what all runs have shown of a property. It counts runs.
type Tally struct {
	Property
	Outcome   string `json:"outcome"`
	Known     bool   `json:"known,omitempty"` // it is broken, and the user has listed each of its failures
	Held      int    `json:"held"`
	Broken    int    `json:"broken"`
	Excused   int    `json:"excused,omitempty"`
	NeverTrue int    `json:"never_true,omitempty"`
}

// tallies sums up the properties in runs. A property is declared only in the first record of a shard that has it, which may be one of
// "all" that does not count.
func tallies(all, runs []Run) (sorted []Tally) {
	byKey := map[string]*Tally{}
	for _, r := range all {
		for _, p := range r.Declared {
			byKey[p.Key] = &Tally{Property: p}
		}
	}
	news := map[string]bool{}                // by cause
	counted, broke := map[int]bool{}, seen{} // a run that failed with several causes has a record for each
	for _, r := range runs {
		for _, f := range r.Findings {
			news[f.Cause] = news[f.Cause] || !f.Known
		}
		each := func(keys []string, count func(*Tally)) {
			for _, key := range keys {
				if t := byKey[key]; t != nil {
					count(t)
				}
			}
		}
		first := broke.add(r.Properties.Broken)
		if counted[r.Number] {
			each(first, func(t *Tally) { t.Broken++ })
			continue
		}
		counted[r.Number] = true
		each(r.Properties.Broken, func(t *Tally) { t.Broken++ })
		each(r.Properties.Held, func(t *Tally) { t.Held++ })
		each(r.Properties.Excused, func(t *Tally) { t.Excused++ })
		each(r.Properties.NeverTrue, func(t *Tally) { t.NeverTrue++ })
	}
	for _, t := range byKey {
		switch isNew, failed := news[t.Cause]; {
		case t.Broken > 0:
			t.Outcome, t.Known = Broken, failed && !isNew
		case t.Held > 0:
			t.Outcome = Held
		case t.Excused > 0:
			t.Outcome = Excused
		default:
			t.Outcome = NeverReached
		}
		sorted = append(sorted, *t)
	}
	rank := func(t Tally) int { return slices.Index([]string{Broken, NeverReached, Excused, Held}, t.Outcome) }
	slices.SortFunc(sorted, func(a, b Tally) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Message, b.Message), cmp.Compare(a.Key, b.Key))
	})
	return sorted
}
