package sim

import (
	"time"
)

// Plan is everything that happens to a cluster from outside. The rest (delays and losses of messages, latencies, election timeouts) is
// drawn from Seed, separately for each link, disk and node. So removing one fault or request from a plan has little effect on the rest
// of the run.
type Plan struct {
	Seed     uint64
	Nodes    int // voters at the start
	Spares   int // nodes that may be added
	Duration time.Duration
	Tuning   Tuning
	Network  Network
	Disk     Disk
	Clients  int
	Requests []Request `yaml:",omitempty"` // ascending by At
	Faults   []Fault   `yaml:",omitempty"` // ascending by At
	Core     uint64    // seed for choosing the majority that is healed first
	Broken   bool      // true: nodes outside that majority can keep running with some links cut; false: they are down

	// Wiped lists nodes, counted from 0. At the end of the run they all lose their disks, and start with their first settings.
	Wiped []int `yaml:",omitempty"`
	// MorePeers ends the run with new nodes that try to found a larger cluster; empty: it does not. It excludes Wiped.
	MorePeers PeersMistake `yaml:",omitempty"`
}

// Tuning is how the nodes are configured. Zero fields mean Raft's defaults.
type Tuning struct {
	SnapshotEntries int // entries between two snapshots
	SnapshotBytes   int // bytes of the log between two snapshots
	SnapshotKeep    int // entries kept below a snapshot; negative: none
	ChunkBytes      int
	SegmentBytes    int64
	MaxBatch        int
	MaxInflight     int
	MaxPendingBytes int
	LogMemoryBytes  int           // older entries are read from the disk
	MinFreeBytes    int           // 0: free space is not checked, and FillDisk has no effect
	SnapshotSenders int           // followers that are sent a snapshot at the same time
	ApplyLatency    time.Duration // the longest time to apply a batch
	ApplyBatch      int           // entries applied at once
	LeaseReads      bool
	DisablePreVote  bool // also disables stickiness and check-quorum
}

// Network is what happens to messages at all times.
type Network struct {
	Loss      float64       // share of messages that are lost
	Duplicate float64       // share that arrives twice
	Delay     time.Duration // the longest time in flight; half of it on average
	Late      float64       // share that is in flight for up to twice a call's timeout
	Move      float64       // share of restarts after which a node has another address
}

// Disk is how long syncs take.
type Disk struct {
	Latency time.Duration // the longest normal sync
	Stall   float64       // share that take up to a second
}

// Request is an operation that a client begins when its earlier ones have ended.
type Request struct {
	At     time.Duration
	Client int
	Kind   OperationKind
	Key    int
}

// FaultKind names what goes wrong, or what an operator does.
type FaultKind string

// The faults. Those with a duration end by themselves.
const (
	Kill      FaultKind = "kill"       // the process dies, the page cache stays; For: until it restarts
	Power     FaultKind = "power"      // like Kill, and unsynced data is lost in one of several ways
	FailSync  FaultKind = "fail-sync"  // the next sync fails and loses its data; the node restarts after For
	StallDisk FaultKind = "stall-disk" // writes hang
	FillDisk  FaultKind = "fill-disk"  // the disk reports little free space, drawn from Pick; writes still succeed
	Pause     FaultKind = "pause"      // the process stops; messages wait for it
	Cut       FaultKind = "cut"        // no message passes between Target and Other
	OneWay    FaultKind = "one-way"    // no message passes from Target to Other
	Isolate   FaultKind = "isolate"    // no message passes between Target and any other node
	Deafen    FaultKind = "deafen"     // Target receives no requests, but can send them
	Split     FaultKind = "split"      // two sides, drawn from Pick
	Bridge    FaultKind = "bridge"     // two sides with only Target in common
	Slow      FaultKind = "slow"       // messages to and from Target take up to a second
	Snapshot  FaultKind = "snapshot"   // Target takes a snapshot
	Transfer  FaultKind = "transfer"   // the leader transfers leadership to Other
	Members   FaultKind = "members"    // the leader changes the members, drawn from Pick
	Remove    FaultKind = "remove"     // the leader removes Other from the members
	Flip      FaultKind = "flip"       // one bit of Target's log flips; only if a majority of others remains
	Wipe      FaultKind = "wipe"       // Target loses its disk and is added again; only if a majority of others remains
)

// Fault is one event of a plan.
type Fault struct {
	At     time.Duration
	For    time.Duration
	Kind   FaultKind
	Target Target
	Other  Target
	Step   int    // Kill, Power: number of disk changes until the crash, which waits at most min(For, 300 ms); 0: at once
	Pick   uint64 // seed for the fault's other random choices
}

// Target chooses a node when the fault happens.
type Target struct {
	Leader bool // choose the current leader; if there is none, the fault is skipped
	Node   int  // the node to choose if Leader is false, counted from 0
}
