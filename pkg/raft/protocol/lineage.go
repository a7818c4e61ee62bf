package protocol

import (
	"encoding/json"
	"slices"
	"time"
)

// Names, terms and indexes repeat when nodes lose their disks and found their cluster again. The random ids of data directories do not.
// So two nodes belong to one cluster if their configurations have ever named the same directory. That also holds for two first leaders
// of one cluster: each records the majority that elected it, and majorities overlap.

// Limits of a lineage.
const (
	maxDirectories  = 2 * MaxMembers
	maxLineageBytes = 3 * MaxConfigurationBytes
)

// lineage tells one cluster from another. It is derived from the configurations, so it needs no storage of its own.
type lineage struct {
	Configuration          // the current one
	Directories   []string `json:"directories"` // of present and former members, oldest first; empty: no leader's entries have arrived

	// These are set only in a message. They tell a cluster that runs from one whose disks were lost.
	Heard     map[NodeID]time.Duration `json:"heard,omitempty"` // the time since the last message of each member that is alive
	HasLeader bool                     `json:"has_leader,omitempty"`
}

// advance makes c the current configuration, and remembers its directories.
func (l *lineage) advance(c Configuration) {
	l.Configuration = c
	for _, m := range c.Members {
		if m.Directory != "" {
			l.Directories = slices.DeleteFunc(l.Directories, func(known string) bool { return known == m.Directory })
			l.Directories = append(l.Directories, m.Directory)
		}
	}
	l.Directories = l.Directories[max(0, len(l.Directories)-maxDirectories):]
}

func (l lineage) isFounded() bool { return len(l.Directories) > 0 }

func (l lineage) knows(directory string) bool { return slices.Contains(l.Directories, directory) }

// isApartFrom reports whether both clusters are founded and have no directory in common.
func (l lineage) isApartFrom(other lineage) bool {
	return l.isFounded() && other.isFounded() && !slices.ContainsFunc(other.Directories, l.knows)
}

// awaitsFounder reports whether id is a first voter that has never replied to a leader. Any later voter has replied while it caught up.
func (l lineage) awaitsFounder(id NodeID) bool {
	m, _ := l.Member(id)
	return m.Suffrage == Voter && m.Directory == ""
}

// contradicts reports whether the configuration names another directory for a member.
func (l lineage) contradicts(id NodeID, directory string) bool {
	m, _ := l.Member(id)
	return m.Directory != "" && directory != "" && m.Directory != directory
}

func (l lineage) text() string {
	data, _ := json.Marshal(l) // strings, numbers and booleans always encode
	return string(data)
}

// parseLineage returns false if the text is empty or invalid.
func parseLineage(text string) (lineage, bool) {
	var l lineage
	if text == "" || len(text) > maxLineageBytes || json.Unmarshal([]byte(text), &l) != nil {
		return lineage{}, false
	}
	return l, true
}

// lineageText returns this node's lineage for a message; empty if the cluster does not tell directories apart.
func (n *Node) lineageText() string {
	if n.opts.Identity.Directory == "" {
		return ""
	}
	told := n.lineage
	told.Heard = n.recentContacts()
	told.HasLeader = n.leader != ""
	return told.text()
}

// withLineage adds the lineage to a leader's request, unless the peer's recorded directory is proof enough.
func (n *Node) withLineage(to NodeID, body Body) Body {
	if p := n.progress[to]; p == nil || (!p.replaced && addressee(body) != "") {
		return body
	}
	switch req := body.(type) {
	case AppendEntriesRequest:
		req.Lineage = n.lineageText()
		return req
	case InstallSnapshotRequest:
		req.Lineage = n.lineageText()
		return req
	}
	return body
}

// lineageIn returns the sender's lineage, if the message has one.
func lineageIn(body Body) (lineage, bool) {
	switch b := body.(type) {
	case AppendEntriesRequest:
		return parseLineage(b.Lineage)
	case InstallSnapshotRequest:
		return parseLineage(b.Lineage)
	case RequestVoteRequest:
		return parseLineage(b.Lineage)
	case AppendEntriesReply:
		return parseLineage(b.Lineage)
	case RequestVoteReply:
		return parseLineage(b.Lineage)
	}
	return lineage{}, false
}
