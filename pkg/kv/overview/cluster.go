package overview

import (
	"time"

	"whitewater/pkg/raft/protocol"
)

// MaxWait is the longest time that a node waits for the states of the others, whatever its timeouts are.
const MaxWait = 20 * time.Second

// State is the state that a node reports.
type State struct {
	URL          string          `json:"url"` // where clients reach it
	Role         string          `json:"role"`
	Term         protocol.Term   `json:"term"`
	Leader       protocol.NodeID `json:"leader"` // "": it knows none
	LastIndex    protocol.Index  `json:"last_index"`
	CommitIndex  protocol.Index  `json:"commit_index"`
	AppliedIndex protocol.Index  `json:"applied_index"`
	Lag          protocol.Index  `json:"lag"` // entries that are committed in the cluster and not applied here; Judge sets it
	// DueIndex is what a node that keeps up has applied by now, as far as this node knows. Older releases do not say it.
	DueIndex protocol.Index `json:"due_index,omitempty"`
	// ContactMS is the time since the leader's last request. On a leader, it is the time since a majority last replied. It is nil before
	// the first contact.
	ContactMS     *int64 `json:"contact_ms"`
	DiskFreeBytes int64  `json:"disk_free_bytes"`
	DiskFull      bool   `json:"disk_full"`     // it refuses writes, because the disk has too little space
	DiskHangsMS   int64  `json:"disk_hangs_ms"` // 0: the disk works

	Timing    *Timing    `json:"timing,omitempty"`     // nil: the node runs an older release
	SlowCalls *SlowCalls `json:"slow_calls,omitempty"` // nil: its calls are fast enough for its settings

	Heartbeats *Heartbeats `json:"heartbeats,omitempty"` // nil: the node runs an older release

	CommitStall *CommitStall `json:"commit_stall,omitempty"` // only on a leader that commits nothing

	SecondCluster *SecondCluster `json:"second_cluster,omitempty"` // nil: it has met none

	Wiped *Wiped `json:"wiped,omitempty"` // nil: it has seen no member without its data
}

// Heartbeats counts the heartbeats of a node to the peer that got the most.
type Heartbeats struct {
	LastSecond int `json:"last_second"`
	Peak       int `json:"peak"` // in any second since the node started
}

// Timing has the settings that all nodes should share, as they are written in flags.
type Timing struct {
	ElectionTimeout   string `json:"election_timeout"`
	HeartbeatInterval string `json:"heartbeat_interval"`
	ReadMode          string `json:"read_mode"` // read-index or lease
}

// SlowCalls describes a node's slowest peer, if that answers too late for the node's timeouts.
type SlowCalls struct {
	Peer   protocol.NodeID `json:"peer"`
	TookMS int64           `json:"took_ms"`
	Advice string          `json:"advice"` // which flags to raise, and how far
}

// Node is a member of a cluster.
type Node struct {
	ID       protocol.NodeID   `json:"id"`
	Suffrage protocol.Suffrage `json:"suffrage"`          // "": the node is not a member
	Address  string            `json:"address,omitempty"` // where other nodes reach it
	Error    string            `json:"error,omitempty"`   // why it has not answered; then there is no State
	*State
}

// Cluster is the state of all members, as seen by one node or merged from several.
type Cluster struct {
	ID     string          `json:"cluster"`
	Asked  protocol.NodeID `json:"asked"` // the node that has asked the others
	Joint  bool            `json:"joint"` // the voters are being changed: both the old and the new ones need a majority
	Quorum bool            `json:"quorum"`
	Leader protocol.NodeID `json:"leader"` // the leader that a majority follows; "": none
	// Problems has one sentence for each thing that is wrong, the most important first.
	Problems []string `json:"problems"`
	Nodes    []Node   `json:"nodes"`
	// WaitMS is how long the asked node waits for the others. It is 0 if that node runs an older release, which waits 500 ms.
	WaitMS int64 `json:"wait_ms,omitempty"`
	// Directories are the ids of the members' data directories. Two views without a common one are of different clusters.
	Directories []string `json:"directories,omitempty"`
	// Strangers are set by Merge.
	Strangers []Stranger `json:"strangers,omitempty"`

	failedCalls []failedCall // set by Merge
}

// Node returns the node with this id, or nil.
func (c *Cluster) Node(id protocol.NodeID) *Node {
	for i := range c.Nodes {
		if c.Nodes[i].ID == id {
			return &c.Nodes[i]
		}
	}
	return nil
}

// configuration returns the members, to count majorities.
func (c *Cluster) configuration() protocol.Configuration {
	members := protocol.Configuration{Joint: c.Joint}
	for _, n := range c.Nodes {
		if n.Suffrage != "" {
			members.Members = append(members.Members, protocol.Member{ID: n.ID, Suffrage: n.Suffrage})
		}
	}
	return members
}
