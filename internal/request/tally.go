package request

import (
	"cmp"
	"maps"
	"slices"
)

const (
	maxKinds = 5000 // further requests are counted by their two nodes alone
	maxDead  = 100
	others   = "(others)"
)

// Summary sums up the requests of a run.
type Summary struct {
	Totals []Total  `json:"totals"`
	Dead   []Record `json:"dead,omitempty"`   // the oldest of each dead connection; no turns, which may need no answer
	Missed uint64   `json:"missed,omitempty"` // requests that came too fast to be recorded
}

// Total counts the requests of one kind.
type Total struct {
	Kind
	Outcomes map[Outcome]int `json:"outcomes"`
}

// Tally makes a summary, in bounded memory.
type Tally struct {
	paths  paths
	totals map[Kind]map[Outcome]int
	dead   []Record
}

// NewTally returns an empty tally.
func NewTally() *Tally { return &Tally{paths: paths{}, totals: map[Kind]map[Outcome]int{}} }

// Add counts a request. It returns it without the values that the tally has learned so far.
func (t *Tally) Add(r Record) Record {
	r.Name = t.paths.general(r.Kind)
	if t.count(r.Kind, r.Outcome, 1); r.Outcome == Dead && r.Protocol != TCP && len(t.dead) < maxDead &&
		!slices.ContainsFunc(t.dead, func(older Record) bool { return older.Connection == r.Connection }) {
		t.dead = append(t.dead, r)
	}
	return r
}

func (t *Tally) count(kind Kind, outcome Outcome, n int) {
	if t.totals[kind] == nil && len(t.totals) >= maxKinds {
		kind = Kind{From: kind.From, To: kind.To, Name: others}
	}
	if t.totals[kind] == nil {
		t.totals[kind] = map[Outcome]int{}
	}
	t.totals[kind][outcome] += n
}

// Summary returns the totals in order. What the tally has learned late also applies to the first requests.
func (t *Tally) Summary() Summary {
	merged := NewTally()
	for kind, outcomes := range t.totals {
		kind.Name = t.paths.general(kind)
		for outcome, n := range outcomes {
			merged.count(kind, outcome, n)
		}
	}
	var s Summary
	for _, r := range t.dead {
		r.Name = t.paths.general(r.Kind)
		s.Dead = append(s.Dead, r)
	}
	for _, kind := range slices.SortedFunc(maps.Keys(merged.totals), func(a, b Kind) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Port, b.Port), cmp.Compare(a.Name, b.Name))
	}) {
		s.Totals = append(s.Totals, Total{kind, merged.totals[kind]})
	}
	return s
}
