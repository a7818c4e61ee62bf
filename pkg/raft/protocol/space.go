package protocol

import (
	"math"
	"slices"
	"time"
)

// diskSpace tracks the free space of this node's disk. A full disk would stop the node, so the node refuses writes while some space is
// left. It reserves space for its term, its vote and a snapshot. The snapshot lets it compact the log.
type diskSpace struct {
	free     int64     // bytes that will be free once the whole log is saved
	reported bool      // the last DiskFull event said that the disk is full
	unknown  bool      // the free space must be measured again before the next decision that depends on it
	transfer time.Time // when a leader without space can next try to transfer its leadership
}

// reserve is how much space this node keeps free.
func (n *Node) reserve() int64 { return int64(n.opts.MinFreeBytes) + n.snapshot.Size }

// DiskLow reports whether the disk has less than twice the reserve. The node then takes snapshots early, and keeps no entries that a new
// snapshot covers.
func (n *Node) DiskLow() bool { return n.opts.MinFreeBytes > 0 && n.space.free < 2*n.reserve() }

// SpareBytes returns the free space beyond the reserve. When it is negative, a leader refuses proposals.
func (n *Node) SpareBytes() int64 { return n.space.free - n.reserve() }

// diskFull reports whether a leader must refuse proposals.
func (n *Node) diskFull() bool { return n.opts.MinFreeBytes > 0 && n.SpareBytes() < 0 }

// refusesBytes reports whether a follower must refuse a leader's data. A follower is allowed to use half of the reserve, so that a cluster
// whose disks are all nearly full can still elect leaders and change its members.
func (n *Node) refusesBytes(size int64) bool {
	if n.opts.MinFreeBytes <= 0 || n.space.free-size >= n.reserve()/2 {
		return false
	}
	n.space.unknown = true
	return true
}

// lastBytes is the space that even commands that free space must leave. It is enough for the term, the vote and a few blocks of the file
// system.
const lastBytes = 64 << 10

// acceptsToFree reports whether a leader with a full disk accepts commands, because they free space.
func (n *Node) acceptsToFree(commands [][]byte) bool {
	entries := make([]Entry, len(commands))
	for i, command := range commands {
		entries[i] = Entry{Kind: EntryCommand, Data: command}
	}
	return n.storesToFree(entries)
}

// storesToFree reports whether entries may use the reserve: they fit, and each command among them frees space. Entries of other kinds
// may use it too, because no later command can be committed without them.
func (n *Node) storesToFree(entries []Entry) bool {
	frees := n.opts.FreesSpace
	if frees == nil || slices.ContainsFunc(entries, func(e Entry) bool { return e.Kind == EntryCommand && !frees(e.Data) }) {
		return false
	}
	unsaved := n.log.slice(n.disk.durable+1, n.log.last().Index) // some of them may be newer than the measurement
	return n.space.free-int64(LogBytes(unsaved)+LogBytes(entries)) >= int64(min(lastBytes, n.opts.MinFreeBytes/8))
}

// AwaitsSpace reports whether the free space must be measured again: at the start, after something was refused, and regularly
// while the disk is full.
func (n *Node) AwaitsSpace() bool { return n.space.unknown }

// recheckSpace asks for a new measurement if the disk was full. An idle node would otherwise not notice that it has space again.
func (n *Node) recheckSpace() { n.space.unknown = n.space.unknown || n.space.reported }

// SetFreeSpace tells the node how many bytes the disk has left. Call it after Persisted. If the disk has become full or has space again,
// the next Output has a DiskFull event.
func (n *Node) SetFreeSpace(free int64) {
	unsaved := n.log.slice(n.disk.durable+1, n.log.last().Index)
	n.space.free, n.space.unknown = free-int64(LogBytes(unsaved)), false
	if full := n.diskFull(); full != n.space.reported {
		n.space.reported = full
		n.emit(DiskFull{Full: full, Free: free, Reserve: n.reserve()})
	}
}

// refuseForSpace refuses a proposal because the disk is nearly full. Another node may have space, so this one tries to hand over
// its leadership, but not more often than every ten election timeouts.
func (n *Node) refuseForSpace() (Output, error) {
	n.space.unknown = true
	if !n.now.Before(n.space.transfer) {
		n.space.transfer = n.now.Add(10 * n.opts.ElectionTimeout)
		out, _ := n.Transfer(n.now, "") // fails if there is no other voter; this node then stays leader
		return out, ErrDiskFull
	}
	return n.take(), ErrDiskFull
}

// unlimited is the free space until it is measured.
const unlimited = math.MaxInt64
