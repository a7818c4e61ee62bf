package witness

import (
	"sync"
	"sync/atomic"

	"whitewater/pkg/wire"
)

// ignored is why a message of Raft was not checked.
type ignored uint8

const (
	ignoredMalformed ignored = iota // a field has the wrong type or is missing
	ignoredForeign                  // From or To is not the link's source or target
	ignoredUnknown                  // the method does not exist
	ignoredError                    // a reply with an error
	ignoredUnasked                  // a reply to a request that was not checked
	ignoredLimit                    // too many clusters or nodes
	ignoredReasons
)

func ignoredNames() [ignoredReasons]string {
	return [ignoredReasons]string{"malformed", "foreign", "unknown_method", "error", "unasked", "limit"}
}

// skipped is what could not be compared with earlier messages.
type skipped uint8

const (
	skippedLeaders skipped = iota // the witness no longer remembers the leader of that term
	skippedVotes                  // the witness no longer remembers the vote in that term
	skippedTerms                  // the receiver has another data directory now
	skippedEntries                // the witness no longer remembers the entry at that index
	skippedReasons
)

func skippedNames() [skippedReasons]string {
	return [skippedReasons]string{"leaders", "votes", "terms", "entries"}
}

// maxLinks is the number of links with counts of their own. The others share otherLink.
const (
	maxLinks  = 1024
	otherLink = "other"
)

// counts is how many messages were checked.
type counts struct {
	ignored  [ignoredReasons]atomic.Uint64
	skipped  [skippedReasons]atomic.Uint64
	compared atomic.Uint64 // entries that were compared with an earlier message

	mu    sync.Mutex // guards links
	links map[string]*linkCounts
}

// linkCounts counts the messages and windows of one link. A window is the one-second interval that ends at a heartbeat.
type linkCounts struct {
	frames                       [2][methods]atomic.Uint64 // by kind
	forwarded                    [methods]atomic.Uint64    // requests, and their copies
	heartbeatsForwarded          atomic.Uint64
	heartbeats, judged, excluded atomic.Uint64
	most                         atomic.Int64 // the highest number of heartbeats in any checked window
}

func newCounts() *counts { return &counts{links: make(map[string]*linkCounts)} }

func (c *counts) ignore(why ignored) { c.ignored[why].Add(1) }

func (c *counts) skip(what skipped) { c.skipped[what].Add(1) }

func (c *counts) link(name string) *linkCounts {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.links[name] == nil && len(c.links) >= maxLinks {
		name = otherLink
	}
	l := c.links[name]
	if l == nil {
		l = &linkCounts{}
		c.links[name] = l
	}
	return l
}

// count counts a message.
func (l *linkCounts) count(kind wire.Kind, m method) { l.frames[kind][m].Add(1) }

// noteMost raises l.most to n if n is higher.
func (l *linkCounts) noteMost(n int) {
	for {
		most := l.most.Load()
		if int64(n) <= most || l.most.CompareAndSwap(most, int64(n)) {
			return
		}
	}
}

// clear sets all counts to 0.
func (c *counts) clear() {
	for i := range c.ignored {
		c.ignored[i].Store(0)
	}
	for i := range c.skipped {
		c.skipped[i].Store(0)
	}
	c.compared.Store(0)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, l := range c.links {
		l.clear()
	}
}

// clear sets the counts to 0. Connections keep using l.
func (l *linkCounts) clear() {
	for kind := range l.frames {
		for m := range l.frames[kind] {
			l.frames[kind][m].Store(0)
		}
	}
	for m := range l.forwarded {
		l.forwarded[m].Store(0)
	}
	for _, n := range []*atomic.Uint64{&l.heartbeatsForwarded, &l.heartbeats, &l.judged, &l.excluded} {
		n.Store(0)
	}
	l.most.Store(0)
}
