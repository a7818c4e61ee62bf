package cluster

import (
	"slices"

	"whitewater/internal/evidence/observe"
)

// View is the state of a node as far as its event log shows it. If the node does not run, its log and its configuration are
// what it has on disk, and its role, leader and commit index are the last that it reported.
type View struct {
	Running       bool          // the process runs and is not paused
	Term          uint64        // current term
	Role          string        // follower, pre_candidate, candidate or leader
	OldRole       string        // the role before this one
	Leader        string        // the leader that the node knows; "": none
	Begins        uint64        // the log begins after this index
	Last          uint64        // last log index
	Commit        uint64        // commit index
	Configuration Configuration // the configuration that the node uses now

	// Counters over all processes of the node.
	Starts      int // processes started
	Campaigns   int // elections and pre-votes that the node started
	Truncations int // times that the node truncated its log
	Snapshots   int // snapshots that the node took
	Installs    int // snapshots installed from a leader

	Group       string // the group that the node was last known to be in; "": none
	Incarnation string // names the latest process in the event log
	Unread      string // why the last reading of the node's status failed; "": it did not
}

// Leads reports whether the node runs as a leader. Another one may lead in a higher term.
func (v View) Leads() bool { return v.Running && v.Role == observe.RoleLeader }

// reset returns the view of the same node with an empty disk.
func (v View) reset() View {
	return View{
		Running: v.Running, Group: v.Group, Starts: v.Starts, Campaigns: v.Campaigns,
		Truncations: v.Truncations, Snapshots: v.Snapshots, Installs: v.Installs,
	}
}

// apply changes the view as an event says. It returns false for events that do not affect a view.
func (v *View) apply(e observe.Event) bool {
	switch e.Event {
	case observe.EventWipe:
		*v = v.reset()
	case observe.EventStart:
		*v = v.reset()
		v.Starts++
		v.Role, v.Last, v.Incarnation = "follower", e.Last, e.Inc
		v.Begins = max(e.First, 1) - 1
		v.Commit = v.Begins
	case observe.EventConfiguration:
		v.Configuration = Configuration{Index: e.Index, Committed: e.Committed, Joint: e.Joint, Members: e.Members}
	case observe.EventRole:
		v.Role, v.OldRole = e.Role, e.OldRole
		if e.Role == "candidate" || e.Role == "pre_candidate" {
			v.Campaigns++
		}
	case observe.EventLeader:
		v.Leader = e.Leader
	case observe.EventAppend:
		v.Last = e.Last
	case observe.EventTruncate:
		v.Last = e.From - 1
		v.Truncations++
	case observe.EventCommit:
		v.Commit = max(v.Commit, e.Last)
	case observe.EventSnapshot:
		v.Begins = max(v.Begins, e.First)
		v.Snapshots++
	case observe.EventInstall:
		v.Begins, v.Last, v.Commit = e.Last, e.Last, max(v.Commit, e.Last)
		v.Installs++
	default:
		return false
	}
	v.Term = max(v.Term, e.Term)
	return true
}

// Configuration is the set of members that a node knows.
type Configuration struct {
	Index     uint64 // index of the log entry that defines the configuration
	Committed bool
	Joint     bool
	Members   []observe.Member
}

// Settled reports whether no change of members is under way.
func (c Configuration) Settled() bool {
	return c.Committed && !c.Joint && len(c.IDs(observe.Joining, observe.Leaving)) == 0
}

// IDs returns the members that have one of the suffrages, in order.
func (c Configuration) IDs(suffrages ...string) []string {
	var ids []string
	for _, m := range c.Members {
		if slices.Contains(suffrages, m.Suffrage) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// Election is the election of a leader.
type Election struct {
	Node    string
	Term    uint64
	Mono    int64 // CLOCK_MONOTONIC nanoseconds
	PreVote bool  // a pre-vote came first; without one, the old leader had transferred the leadership, or pre-vote is off
}

// Snapshot is the state of the cluster as far as all event logs show it.
type Snapshot struct {
	Views     map[string]View // by node, including nodes that do not run
	Elections []Election      // in the order in which they were read
	Committed uint64          // the highest index that any node has ever reported as committed
}

// Configuration returns the newest committed configuration that any node knows.
func (s Snapshot) Configuration() Configuration {
	var newest Configuration
	for _, v := range s.Views {
		if c := v.Configuration; c.Committed && len(c.Members) > 0 && (c.Index > newest.Index || newest.Members == nil) {
			newest = c
		}
	}
	return newest
}

// MaxTerm returns the highest term of a running node.
func (s Snapshot) MaxTerm() uint64 {
	var term uint64
	for _, v := range s.Views {
		if v.Running {
			term = max(term, v.Term)
		}
	}
	return term
}

// Leader returns the running node that leads in the highest term, "" if none leads. If the system does not show terms, it returns the
// leader that was elected last. With groups, it is one of [Snapshot.Leaders].
func (s Snapshot) Leader() string {
	leader, term := "", uint64(0)
	for _, e := range s.Elections {
		if v := s.Views[e.Node]; v.Leads() && v.Term >= term {
			leader, term = e.Node, v.Term
		}
	}
	return leader
}
