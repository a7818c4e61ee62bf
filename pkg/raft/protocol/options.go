package protocol

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// Options configure a member. All settings of Raft are defined here. A zero field means the default, which is the value after a
// semicolon in the field's comment.
type Options struct {
	ID NodeID // this node; required
	// Members are the voters of a new cluster, including this node; empty: the node joins a cluster and waits to be added. A
	// configuration in the log or in a snapshot replaces them.
	Members  []NodeID
	Identity Identity // this node's data directory and address

	// WasAccused says that the last run has ended with an OtherDirectoryError without Called. This node then does not lead until that
	// cluster has had time to call again.
	WasAccused bool

	// Rand draws election timeouts. Required. Each node needs its own seed: with the same one, all start elections together
	// forever.
	Rand *rand.Rand

	HeartbeatInterval time.Duration // minimum time between heartbeats to one peer (under 100 ms allows over ten a second); 120 ms
	ElectionTimeout   time.Duration // T: timeouts are drawn from T to 2T; 600 ms

	// DiskTimeout is how long a leader waits for storage to finish a batch before it gives up leadership. The default is three
	// ElectionTimeouts; negative: no limit.
	DiskTimeout time.Duration

	MaxBatch      int // entries in one AppendEntries; 1024
	MaxBatchBytes int // bytes of data in one AppendEntries, unless one entry alone is larger; 1 MiB
	MaxInflight   int // AppendEntries with entries in flight per peer; 4
	MaxPending    int // uncommitted entries; more proposals are rejected; 4096

	MaxInflightBytes int // bytes of data in flight per peer; one request is always allowed; 8 MiB
	MaxPendingBytes  int // bytes of uncommitted data; one proposal is always allowed; 64 MiB

	// LogMemoryBytes limits the entries in memory. Above it, the oldest committed entries leave memory. They are read from storage when
	// they are needed again.
	LogMemoryBytes int // 8 MiB; negative: no limit

	// MinFreeBytes is how much space the disk must have left, in addition to the space for a snapshot. Below it a leader refuses proposals.
	MinFreeBytes int // 16 MiB; negative: not checked
	// FreesSpace reports whether a command makes the state smaller, as a delete does. Such commands may use the space that MinFreeBytes
	// keeps free, and a node with a full disk takes a snapshot after them. It must be fast and must not block.
	FreesSpace func(command []byte) bool // nil: no command does

	MaxApply int // entries given to the state machine at once; 256

	// A snapshot is taken when the log has grown by SnapshotBytes or by ten times the last snapshot's size, whichever is larger.
	SnapshotBytes      int // 64 MiB; negative: never because of the size
	SnapshotEntries    int // applied entries after which a snapshot is taken in any case; 0 or negative: no limit
	SnapshotKeep       int // in-memory entries that compaction keeps for slow followers; 1000; negative: none
	SnapshotChunkBytes int // data in one InstallSnapshot; 256 KiB
	MaxSnapshotSenders int // followers that are sent a snapshot at the same time; 2

	DisablePreVote     bool // start elections (§5.2) without a pre-vote (thesis §9.6)
	DisableStickiness  bool // vote although a leader is alive (thesis §4.2.3)
	DisableCheckQuorum bool // lead without replies from a majority (thesis §6.2)
	DisableNoop        bool // append no entry at the start of a leadership; reads then wait for the first command

	// LeaseReads lets a leader serve reads without a confirmation while it holds a lease. DisableStickiness and DisableCheckQuorum must
	// be false. leader_lease.go says what it assumes of clocks.
	LeaseReads bool

	LeaderURL string // sent to followers for their clients; Raft does not read it
}

const defaultSnapshotBytes = 64 << 20

// maxTimeout is the longest ElectionTimeout. The limit keeps multiples of the timeout from overflowing.
const maxTimeout = 24 * time.Hour

// WithDefaults returns a copy in which zero fields hold their defaults.
func (o Options) WithDefaults() Options {
	setDefault(&o.HeartbeatInterval, 120*time.Millisecond)
	setDefault(&o.ElectionTimeout, 600*time.Millisecond)
	setDefault(&o.DiskTimeout, 3*o.ElectionTimeout)
	setDefault(&o.MaxBatch, 1024)
	setDefault(&o.MaxBatchBytes, 1<<20)
	setDefault(&o.MaxInflight, 4)
	setDefault(&o.MaxPending, 4096)
	setDefault(&o.MaxInflightBytes, 8<<20)
	setDefault(&o.MaxPendingBytes, 64<<20)
	setDefault(&o.LogMemoryBytes, 8<<20)
	setDefault(&o.MinFreeBytes, 16<<20)
	setDefault(&o.MaxApply, 256)
	setDefault(&o.SnapshotBytes, defaultSnapshotBytes)
	setDefault(&o.SnapshotKeep, 1000)
	setDefault(&o.SnapshotChunkBytes, 256<<10)
	setDefault(&o.MaxSnapshotSenders, 2)
	return o
}

func setDefault[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}

// Validate reports everything that is wrong with the options in one error. Zero fields count as their defaults.
func (o Options) Validate() error {
	o = o.WithDefaults()
	var faults []error
	fault := func(format string, args ...any) { faults = append(faults, fmt.Errorf(format, args...)) }
	if o.ID == "" {
		fault("ID is empty: name this node")
	}
	if len(o.Members) > 0 && !slices.Contains(o.Members, o.ID) {
		fault("Members %q lack ID %q: list every voter, including this node, or none to join a cluster", o.Members, o.ID)
	}
	sorted := slices.Sorted(slices.Values(o.Members))
	if len(slices.Compact(sorted)) != len(o.Members) {
		fault("Members %q name a node twice: list each once", o.Members)
	}
	if o.Rand == nil {
		fault("Rand is nil: give each node a source with its own seed")
	}
	if o.HeartbeatInterval < 0 {
		fault("HeartbeatInterval %v is negative: it must be above 0", o.HeartbeatInterval)
	}
	if o.ElectionTimeout > maxTimeout {
		fault("ElectionTimeout %v must be at most %v: lower it", o.ElectionTimeout, maxTimeout)
	}
	if o.ElectionTimeout/3 < o.HeartbeatInterval {
		fault("ElectionTimeout %v must be at least 3 × HeartbeatInterval (%v): raise it to %v or lower the interval",
			o.ElectionTimeout, o.HeartbeatInterval, 3*o.HeartbeatInterval)
	}
	if o.LeaseReads && (o.DisableCheckQuorum || o.DisableStickiness) {
		fault("LeaseReads needs check-quorum and stickiness: enable them, or read by ReadIndex")
	}
	for _, limit := range []struct {
		name  string
		value int
	}{
		{"MaxBatch", o.MaxBatch},
		{"MaxBatchBytes", o.MaxBatchBytes},
		{"MaxInflight", o.MaxInflight},
		{"MaxPending", o.MaxPending},
		{"MaxInflightBytes", o.MaxInflightBytes},
		{"MaxPendingBytes", o.MaxPendingBytes},
		{"MaxApply", o.MaxApply},
		{"SnapshotChunkBytes", o.SnapshotChunkBytes},
		{"MaxSnapshotSenders", o.MaxSnapshotSenders},
	} {
		if limit.value < 1 {
			fault("%s %d must be at least 1", limit.name, limit.value)
		}
	}
	return errors.Join(faults...)
}
