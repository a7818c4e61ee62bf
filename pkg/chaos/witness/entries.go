package witness

import (
	"encoding/hex"
	"fmt"
	"hash/maphash"
	"time"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/wire"
)

// position identifies a log entry.
type position struct{ index, term uint64 }

// entrySum is a log entry of the current request.
type entrySum struct {
	position
	sum uint64 // hash of kind and data, independent of the encoding
	raw []byte
}

// maxEntryBytes is how many bytes of an entry are kept.
const maxEntryBytes = 64

// remembered is an entry as it was first seen.
type remembered struct {
	position
	sum        uint64
	link       string
	connection uint64
	id         uint32
	at         time.Time
	length     int
	kept       int
	bytes      [maxEntryBytes]byte
}

// entries remembers the latest entries, in a ring.
type entries struct {
	limit     int
	ring      []remembered
	next      int
	places    map[position]int
	forgotten uint64 // the highest index that has been removed
}

func newEntries(limit int) entries { return entries{limit: limit, places: make(map[position]int)} }

// readEntries fills c.sums. It returns false if value is not an array of entries.
func (c *connection) readEntries(value []byte) bool {
	if value == nil {
		return true
	}
	n, rest, ok := wire.ArrayHead(value)
	for ; ok && n > 0; n-- {
		var e entrySum
		if e, rest, ok = readEntry(rest, c.w.seed); ok {
			c.sums = append(c.sums, e)
		}
	}
	return ok
}

// readEntry reads the first entry of b.
func readEntry(b []byte, seed maphash.Seed) (e entrySum, rest []byte, ok bool) {
	var kind uint64
	var data []byte
	pairs, rest, ok := wire.MapHead(b)
	for ; ok && pairs > 0; pairs-- {
		var name, value []byte
		if name, value, rest, ok = cutPair(rest); !ok {
			break
		}
		switch string(name) {
		case "Index":
			e.index, ok = wire.Uint(value)
		case "Term":
			e.term, ok = wire.Uint(value)
		case "Kind":
			kind, ok = wire.Uint(value)
		case "Data":
			if data, ok = wire.Bytes(value); !ok {
				ok = len(value) == 1 && value[0] == 0xc0
			}
		}
	}
	const prime = 0x9e3779b97f4a7c15
	e.sum = maphash.Bytes(seed, data) + kind*prime
	e.raw = b[:len(b)-len(rest)]
	return e, rest, ok && e.index > 0
}

// checkEntries checks that entries with the same index and term are equal (§5.3, Log Matching). This must hold because a leader creates at
// most one entry for each index in its term.
func (c *cluster) checkEntries(conn *connection, f *link.ObservedFrame) {
	es := &c.entries
	for i := range conn.sums {
		e := &conn.sums[i]
		place, known := es.places[e.position]
		switch {
		case !known && e.index <= es.forgotten:
			c.w.counts.skip(skippedEntries)
			es.put(conn, f, e)
		case !known:
			es.put(conn, f, e)
		case es.ring[place].sum != e.sum:
			c.w.findings.add(Finding{
				Rule: RuleEntries, Cluster: c.id, Node: conn.info.Source, Term: e.term, Index: e.index,
				Summary: fmt.Sprintf("two entries differ at index %d and term %d", e.index, e.term),
				Message: conn.see(f).entry(f, e.raw).shown(), Earlier: es.ring[place].shown(),
			})
		default:
			c.w.counts.compared.Add(1)
		}
	}
}

// put remembers e, and forgets the oldest entry if the ring is full.
func (es *entries) put(conn *connection, f *link.ObservedFrame, e *entrySum) {
	if len(es.ring) < es.limit {
		es.ring = append(es.ring, remembered{})
		es.next = len(es.ring) - 1
	} else {
		old := es.ring[es.next].position
		delete(es.places, old)
		es.forgotten = max(es.forgotten, old.index)
	}
	r := &es.ring[es.next]
	r.position, r.sum, r.length = e.position, e.sum, len(e.raw)
	r.link, r.connection, r.id, r.at = conn.info.Link, conn.info.Number, f.ClientID, f.At
	r.kept = copy(r.bytes[:], e.raw)
	es.places[e.position] = es.next
	es.next = (es.next + 1) % es.limit
}

// shown describes the message in which the entry was first seen. The result has the first bytes of the entry, but not those of the frame.
func (r *remembered) shown() *Sighting {
	name := methodNames()[appendEntries]
	return &Sighting{
		Time: r.at, Mono: monotonic(r.at), Link: r.link, Connection: r.connection, Direction: upstream, Kind: wire.Request.String(), Method: name, ID: r.id,
		Field: &Field{Name: "Entries", Bytes: hex.EncodeToString(r.bytes[:r.kept]), Length: r.length},
	}
}
