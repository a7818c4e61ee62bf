package storage

import (
	"slices"
	"sync"

	"whitewater/pkg/raft/protocol"
)

// placeDistance is the minimum distance in bytes between two remembered places in one segment. With this value, a read skips few bytes to
// reach its first entry, and the places of 10 GB of log take about 1 MB of memory.
const placeDistance = 256 << 10

// entryPlaces is a sparse index from log index to segment and offset. It tells ReadEntries where to start scanning.
type entryPlaces struct {
	mu     sync.Mutex   // guards what follows; never held during I/O
	places []entryPlace // ascending by index and by place
	end    entryPlace   // the log is durable up to here
	log    termIndex    // terms of the durable log
}

// entryPlace is the place of a batch and the index of its first entry.
type entryPlace struct {
	first   protocol.Index
	segment uint64
	offset  int64
}

// wrote adds the place of a batch whose entries begin at index "first". They replace any existing entries from that index on.
func (p *entryPlaces) wrote(first protocol.Index, segment uint64, offset int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for n := len(p.places); n > 0 && p.places[n-1].first >= first; n-- {
		p.places = p.places[:n-1]
	}
	if n := len(p.places); n == 0 || p.places[n-1].segment != segment || offset-p.places[n-1].offset >= placeDistance {
		p.places = append(p.places, entryPlace{first, segment, offset})
	}
}

// synced notes how far the log is durable.
func (p *entryPlaces) synced(log *termIndex, segment uint64, offset int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.log, p.end = log.clone(), entryPlace{segment: segment, offset: offset}
}

// dropped forgets the places in all segments numbered below "first". Those segments are about to be removed.
func (p *entryPlaces) dropped(first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.places = slices.DeleteFunc(p.places, func(at entryPlace) bool { return at.segment < first })
}

// find returns where to start reading for entry i, where the durable log ends, and the log's terms. ok is false if the entry is not
// durable yet, or its segment was removed.
func (p *entryPlaces) find(i protocol.Index) (from, end entryPlace, log termIndex, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, at := range slices.Backward(p.places) {
		if at.first <= i {
			return at, p.end, p.log, i <= p.log.last
		}
	}
	return entryPlace{}, p.end, p.log, false
}
