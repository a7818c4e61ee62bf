package churn

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/evidence/observe"
)

// frozenAfter is how long a node may take to answer before it counts as frozen. The console waits as long.
const frozenAfter = time.Second

// FindsNodeGone reports whether a node was down or frozen when a scrape began.
func FindsNodeGone(s observe.Sample) bool { return s.Err != "" || s.ScrapeDuration > frozenAfter }

// OfSamples measures a cluster that was running before, by the samples of its nodes. Those before "from" tell in which state it began.
func OfSamples(byNode map[string][]observe.Sample, from, to int64) (*Churn, []Reign) {
	var all []Sighting
	for node, samples := range byNode {
		for _, s := range samples {
			if FindsNodeGone(s) {
				all = append(all, Sighting{At: s.Mono, Node: node})
			}
			if s.Err == "" {
				all = append(all, sightingOf(s))
			}
		}
	}
	slices.SortStableFunc(all, Earlier)
	first, _ := slices.BinarySearchFunc(all, Sighting{At: from}, Earlier)
	var m Meter
	for _, s := range all[:first] {
		m.See(s)
	}
	m.Begin(from)
	for _, s := range all[first:] {
		m.See(s)
	}
	return m.Churn(to), m.Reigns(to)
}

// Earlier orders sightings by their times.
func Earlier(a, b Sighting) int { return cmp.Compare(a.At, b.At) }

func sightingOf(s observe.Sample) Sighting {
	seen := Sighting{
		At: s.End(), Node: s.Node, Term: uint64(s.Series["raft_term"]), Won: uint64(s.Series["raft_last_won_term"]),
		Leads: observe.State(s.Series, "raft_role", "role") == observe.RoleLeader,
	}
	if observe.State(s.Series, "raft_known_leader", "leader") != "" {
		seen.Won = seen.Term
	}
	return seen
}
