package witness

import (
	"strings"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/wire"
)

// service is the prefix of Raft's method names.
const service = "Raft."

// connection observes one connection. Its methods run in the goroutine that moves requests. The exceptions are Received, reply and Stalled
// for the downstream direction, which run in the goroutine that moves replies.
type connection struct {
	w       *Witness
	info    link.ObservedConnection
	link    *linkCounts
	cleared uint64 // the value of Witness.cleared when the following fields were last reset

	last   *cluster // the cluster of the last request
	pace   pace
	commit commitMark
	sums   []entrySum // the log entries of the current request

	callee string // the data directory of the called node, from its last reply; used only by the goroutine that moves replies
}

// pending is what is known about a request until its reply.
type pending struct {
	method    method
	heartbeat bool
	cluster   *cluster
	from, to  string
	term      uint64
	preVote   bool
	forwarded bool
	of        *node // the called node, as it was known when the request was forwarded
	floor     uint64
	floorBy   *sighting
}

// Received implements link.ConnectionObserver.
func (c *connection) Received(f *link.ObservedFrame) (note any) {
	m, known := methodOf(f.Method)
	switch {
	case !strings.HasPrefix(f.Method, service):
		return nil
	case !known:
		c.w.counts.ignore(ignoredUnknown)
	case f.Kind == wire.Request:
		if a := c.request(f, m); a != nil {
			return a
		}
	case f.Kind == wire.Response:
		c.reply(f, m)
	}
	return nil
}

// keptSums is the largest capacity of connection.sums that is kept for the next request.
const keptSums = 256

func (c *connection) request(f *link.ObservedFrame, method method) *pending {
	defer c.forget()
	m, ok := readMessage(f.Body)
	ok = ok && len(m.cluster) > 0 && len(m.from) > 0 && len(m.to) > 0 && m.hasTerm
	if ok && method == appendEntries {
		ok = c.readEntries(m.entries)
	}
	switch {
	case !ok:
		c.w.counts.ignore(ignoredMalformed)
		return nil
	case c.info.Source != "" && c.info.Source != string(m.from), c.info.Target != "" && c.info.Target != string(m.to):
		c.w.counts.ignore(ignoredForeign)
		return nil
	}
	cl := c.clusterOf(m.cluster)
	if cl == nil {
		c.w.counts.ignore(ignoredLimit)
		return nil
	}
	c.link.count(wire.Request, method)
	if method == appendEntries {
		c.checkCommit(f, cl, &m)
		if len(c.sums) == 0 {
			c.checkPace(f, cl)
		}
	}
	return cl.request(c, f, method, &m)
}

// forget clears c.sums after a request, because its elements point into the frame, whose memory is reused.
func (c *connection) forget() {
	if cap(c.sums) > keptSums {
		c.sums = nil
	}
	clear(c.sums)
	c.sums = c.sums[:0]
}

// clusterOf is Witness.cluster, but faster for the cluster of the last request. After Clear it resets the state of the connection.
func (c *connection) clusterOf(id []byte) *cluster {
	if now := c.w.cleared.Load(); now != c.cleared {
		c.cleared, c.last, c.commit = now, nil, commitMark{}
		c.pace.restart()
	}
	if c.last == nil || c.last.id != string(id) {
		c.last = c.w.cluster(id)
	}
	return c.last
}

func (c *connection) reply(f *link.ObservedFrame, method method) {
	a, ok := f.Note.(*pending)
	switch {
	case !ok:
		c.w.counts.ignore(ignoredUnasked)
		return
	case f.Failed():
		c.link.count(wire.Response, method)
		c.w.counts.ignore(ignoredError)
		return
	}
	m, ok := readMessage(f.Body)
	if !ok || !m.hasTerm {
		c.w.counts.ignore(ignoredMalformed)
		return
	}
	c.link.count(wire.Response, method)
	if m.directory != nil && c.callee != string(m.directory) {
		c.callee = string(m.directory)
	}
	a.cluster.reply(c, f, a, &m)
}

// Forwarding implements link.ConnectionObserver.
func (c *connection) Forwarding(note any) {
	if a, ok := note.(*pending); ok {
		c.link.forwarded[a.method].Add(1)
		if a.heartbeat {
			c.link.heartbeatsForwarded.Add(1)
		}
		a.cluster.forwarding(a)
	}
}

// Stalled implements link.ConnectionObserver. Only the heartbeat rule uses stalls, so only the direction of requests matters.
func (c *connection) Stalled(s link.Stall) {
	if s.Direction == upstream {
		c.pace.stalled(s.To)
	}
}

// upstream is the direction of requests.
const upstream = "upstream"

// Closed implements link.ConnectionObserver.
func (c *connection) Closed() {}
