package storage

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"unicode/utf8"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// FS is the file system that a Log uses. File is an open file.
type (
	FS   = vfs.FS
	File = vfs.File
)

const (
	defaultSegmentBytes   = 8 << 20
	defaultLogMemoryBytes = 8 << 20
	minSegmentBytes       = 512
	maxSegmentBytes       = 1 << 40
	maxNameBytes          = 1024 // cluster and node ids
)

// Options configure Open.
type Options struct {
	Dir       string          // data directory; created if it is missing; required
	ClusterID string          // stored in a new directory; if not empty, an existing directory must have the same
	NodeID    protocol.NodeID // stored in a new directory; an existing directory must have the same; required
	// Bootstrap lists the first voters of a new cluster, in any order. It is stored in a new directory, and ignored for
	// an existing one. It is empty for a node that joins a cluster.
	Bootstrap    []protocol.NodeID
	SegmentBytes int64 // maximum size of a segment, unless one batch is larger; 0: 8 MiB
	// LogMemoryBytes limits the total size of the entries that Open returns. Older entries are described by protocol.State.Older, and
	// ReadEntries reads them. 0: 8 MiB; negative: no limit.
	LogMemoryBytes int
	MinFreeBytes   int64        // SaveSnapshot gives up, with syscall.ENOSPC, when fewer bytes are free
	FS             FS           // nil: the real file system
	Rand           io.Reader    // source of a new directory's id; nil: crypto/rand
	Logger         *slog.Logger // nil discards
	Metrics        *Metrics     // may be nil
	Versions       Versions     // checks every command in the log, and the newest snapshot; nil: no check
	// Reclaim lets snapshots lead out of a nearly full disk. On such a disk, the log then keeps one snapshot instead of two, and a
	// compaction also frees the last segment. A snapshot may use half of the free space, even if that leaves less than MinFreeBytes.
	Reclaim bool
}

// Recovered is the content of a data directory. All of it is durable.
type Recovered struct {
	State       protocol.State // term, vote, newest snapshot, and the log after it
	DirectoryID string         // random, chosen when the directory was created; 32 hex digits
	ClusterID   string
	Bootstrap   []protocol.NodeID // the first voters, ascending; empty if the node joined its cluster
	TornBytes   int64             // size of a torn write that was removed; 0: none
	TornFile    string            // the segment that had the torn write, relative to the data directory
	TornCopy    string            // the file with a copy of the torn write; empty if all its bytes were zero
	Barred      bool              // Log.Bar was called: do not start a node on this directory
	BarredWith  []string          // the lines of Log.BarWith: start a node only if none of them applies any more
}

func (o Options) withDefaults() Options {
	if o.SegmentBytes == 0 {
		o.SegmentBytes = defaultSegmentBytes
	}
	if o.LogMemoryBytes == 0 {
		o.LogMemoryBytes = defaultLogMemoryBytes
	}
	if o.FS == nil {
		o.FS = vfs.Disk()
	}
	if o.Versions == nil {
		o.Versions = anyVersions{}
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// bootstrap returns Bootstrap in the order in which it is stored.
func (o Options) bootstrap() []protocol.NodeID {
	return append([]protocol.NodeID{}, slices.Sorted(slices.Values(o.Bootstrap))...)
}

// Validate returns an error that lists all invalid options.
func (o Options) Validate() error {
	var problems []error
	if o.Dir == "" {
		problems = append(problems, errors.New("option Dir is empty: set the data directory"))
	}
	if o.NodeID == "" {
		problems = append(problems, errors.New("NodeID is empty: set this node's id"))
	}
	if n := len(o.NodeID); n > maxNameBytes {
		problems = append(problems, fmt.Errorf("NodeID has %d bytes: use at most %d", n, maxNameBytes))
	}
	if n := len(o.ClusterID); n > maxNameBytes {
		problems = append(problems, fmt.Errorf("ClusterID has %d bytes: use at most %d", n, maxNameBytes))
	}
	if !utf8.ValidString(string(o.NodeID)) || !utf8.ValidString(o.ClusterID) {
		problems = append(problems, fmt.Errorf("NodeID %q or ClusterID %q is not UTF-8 text: use another id", o.NodeID, o.ClusterID))
	}
	problems = append(problems, o.bootstrapProblems()...)
	if n := o.SegmentBytes; n != 0 && (n < minSegmentBytes || n > maxSegmentBytes) {
		problems = append(problems, fmt.Errorf("SegmentBytes %d: use 0 for %d, or %d to %d",
			n, defaultSegmentBytes, minSegmentBytes, int64(maxSegmentBytes)))
	}
	return errors.Join(problems...)
}

func (o Options) bootstrapProblems() (problems []error) {
	if n := len(o.Bootstrap); n > protocol.MaxMembers {
		problems = append(problems, fmt.Errorf("option Bootstrap has %d members: use at most %d", n, protocol.MaxMembers))
	}
	for i, id := range o.Bootstrap {
		switch {
		case id == "" || len(id) > maxNameBytes || !utf8.ValidString(string(id)):
			problems = append(problems, fmt.Errorf("option Bootstrap contains %q: use ids with 1 to %d bytes of UTF-8 text", id, maxNameBytes))
		case slices.Contains(o.Bootstrap[:i], id):
			problems = append(problems, fmt.Errorf("option Bootstrap contains %q twice: list each voter once", id))
		}
	}
	return problems
}
