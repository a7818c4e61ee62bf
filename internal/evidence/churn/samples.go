package churn

import (
	"cmp"
	"strings"
	"time"

	"whitewater/internal/evidence/observe"
)

// frozenAfter is how long a node may take to answer before it counts as frozen. The console waits as long.
const frozenAfter = time.Second

// scrapeInterval is the time between two scrapes of a node.
const scrapeInterval = 200 * time.Millisecond

const (
	contactMetric   = "raft_leader_contact_age_seconds"
	termMetric      = "raft_term"
	roleMetric      = "raft_role"
	leaderMetric    = "raft_known_leader"
	lastWonMetric   = "raft_last_won_term"
	electionsMetric = "raft_elections_finished_total"
)

// sampledMetrics returns the metrics that a [reading] needs. The last two tell the processes of a node apart.
func sampledMetrics() []string {
	return []string{
		termMetric, roleMetric, leaderMetric, contactMetric, lastWonMetric, electionsMetric,
		"process_start_time_seconds", "raft_monotonic_seconds",
	}
}

// FindsNodeGone reports whether a node was down or frozen when a scrape began.
func FindsNodeGone(s observe.Sample) bool { return s.Err != "" || s.ScrapeDuration > frozenAfter }

// Earlier orders sightings by their times.
func Earlier(a, b Sighting) int { return cmp.Compare(a.At, b.At) }

// reading is what one sample says about a node. Its Won is the last term that the node's process has won.
type reading struct {
	Sighting
	isGone  bool     // the node did not answer, so the other fields are empty
	isLate  bool     // the answer took so long that a scrape was left out
	heardAt int64    // when the node last heard from a leader; 0: not known
	process float64  // differs between the processes of a node
	wins    int      // the elections that this process has won
	leader  string   // the leader of Term according to this node; "": none
	members []string // the nodes that this node knows
}

func readingOf(s observe.Sample) reading {
	if FindsNodeGone(s) {
		return reading{Sighting: Sighting{At: s.Mono, Node: s.Node}, isGone: true}
	}
	r := reading{
		Sighting: Sighting{
			At:    s.End(),
			Node:  s.Node,
			Term:  uint64(s.Series[termMetric]),
			Won:   uint64(s.Series[lastWonMetric]),
			Leads: observe.State(s.Series, roleMetric, "role") == observe.RoleLeader,
		},
		isLate:  s.ScrapeDuration > scrapeInterval,
		process: s.Start,
		wins:    int(s.Series[observe.Key(electionsMetric, "kind", "vote", "outcome", "won")]),
		leader:  observe.State(s.Series, leaderMetric, "leader"),
	}
	if age, isKnown := s.Series[contactMetric]; isKnown {
		r.heardAt = s.End() - int64(age*float64(time.Second))
	}
	for key := range s.Series {
		if strings.HasPrefix(key, leaderMetric+"{") {
			member, _ := observe.Label(key, "leader")
			r.members = append(r.members, member)
		}
	}
	return r
}
