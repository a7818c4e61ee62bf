package watch

import (
	"cmp"
	"container/list"
	"maps"
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// connection is one of TCP. The watcher's lock guards it.
type connection struct {
	watcher *Watcher
	flow    Flow
	number  int
	place   *list.Element

	requests, replies        direction
	callerEnded, calleeEnded int64 // when; 0: not yet
	protocol                 string
	parser                   request.Parser
	tls                      *encrypted  // nil without TLS
	formerTurn               *formerTurn // nil unless the protocol is [request.FormerlyTurns]
	spoken                   bool        // a side has sent data
	isWebSocket              bool

	open       map[*call]bool // without a reply
	replied    []*call        // whose replies are not acknowledged, in order
	told       []*call        // that need no reply, and that the callee's machine has not acknowledged, in order
	connecting *call          // until the caller has the callee's first answer
	handshake  time.Duration  // how long that took, until the first request has taken it over
	turn       *call          // the open one

	usage        usage
	lastAsked    int64
	transaction  request.Content // of the requests since one began
	transactions request.Transactions
	purposes     map[string]request.Purpose
}

func (c *connection) fromCaller(s Segment) {
	if c.connecting != nil && s.ACK && !s.RST {
		delete(c.open, c.connecting)
		c.handshake = time.Duration(c.watcher.now() - c.connecting.Sent)
		c.connecting, c.replies.first = nil, s.Acked
		c.watcher.pending--
	}
	c.replies.acknowledge(s)
	for len(c.replied) > 0 && c.replied[0].replyEnd <= c.replies.acked {
		c.replied[0].report()
		c.replied = c.replied[1:]
	}
	c.requests.add(s, func(data []byte) { c.take(data, &c.requests) }, c.stopParsing)
	switch {
	case c.replies.hasClosed(): // no reply can come any more
		c.close(request.Closed)
	case s.RST:
		c.close(request.Abandoned)
	case s.FIN && c.callerEnded == 0: // it may still be reading
		c.callerEnded = c.watcher.now()
		c.leaveStreams()
	}
}

func (c *connection) fromCallee(s Segment) {
	if s.SYN || c.connecting != nil {
		return
	}
	if s.FIN || s.RST {
		c.calleeEnded = cmp.Or(c.calleeEnded, c.watcher.now())
	}
	c.requests.acknowledge(s)
	c.replies.add(s, func(data []byte) { c.take(data, &c.replies) }, c.stopParsing)
	for len(c.told) > 0 && c.told[0].requestEnd <= c.requests.acked {
		one := c.told[0]
		c.told = c.told[1:]
		if one.Outcome == "" {
			one.Outcome = request.OK
			one.Replied = c.watcher.now()
		}
		one.report()
	}
}

// take handles the next bytes of a direction, or nil for its end.
func (c *connection) take(data []byte, d *direction) {
	byCaller := d == &c.requests
	c.usage.lastData = c.watcher.now()
	if !c.spoken && data != nil {
		c.spoken = true
		c.startParsing(data, byCaller)
	}
	if c.formerTurn != nil {
		c.formerTurn.follow(len(data), byCaller)
	}
	before := c.watcher.pending
	if d.reader != nil && (!d.reader.feed(data) || c.watcher.isFlooded(c.watcher.pending-before)) {
		c.stopParsing()
	}
	switch {
	case d.reader != nil:
	case data == nil && byCaller:
		c.callerLeaves()
	case data == nil, c.takeTLS(data, byCaller):
	case c.isWebSocket && isControlFrame(data, byCaller):
	case byCaller:
		c.turn = c.addTo(c.turn, len(data))
	case c.turn != nil:
		c.turn.End(request.OK, "")
		c.turn = nil
	}
}

// addTo adds bytes of the caller to a turn, or begins one if that is nil.
func (c *connection) addTo(turn *call, size int, formerly ...string) *call {
	if turn == nil {
		turn = c.ask(request.Turn(size), formerly...)
	}
	turn.Bytes += size
	return turn
}

func (c *connection) startParsing(first []byte, byCaller bool) {
	for _, p := range protocols.All() {
		if p.Begins(first, byCaller) {
			if _, wasTurns := p.(request.FormerlyTurns); wasTurns {
				c.formerTurn = &formerTurn{}
			}
			c.usage.holdsLocks = p.HoldsLocks()
			c.parser = p.NewParser(c)
			c.protocol, c.requests.reader, c.replies.reader = p.Name(), newReader(c.parser.ReadRequests), newReader(c.parser.ReadReplies)
			return
		}
	}
}

// stopParsing makes the rest of the connection turns.
func (c *connection) stopParsing() {
	for _, d := range []*direction{&c.requests, &c.replies} {
		if d.reader != nil {
			c.watcher.stopping.Go(d.reader.stop) // this goroutine may be locked to its thread
		}
		d.reader = nil
	}
	c.endOpen(request.Unseen)
	c.tls = nil
	c.formerTurn = nil
	c.protocol, c.parser, c.spoken, c.turn = request.TCP, nil, true, nil
}

func (c *connection) endOpen(outcome request.Outcome) {
	for _, one := range slices.SortedFunc(maps.Keys(c.open), func(a, b *call) int { return cmp.Compare(a.Sent, b.Sent) }) {
		one.End(outcome, "")
	}
}

// close gives an outcome to all requests whose replies have not arrived.
func (c *connection) close(outcome request.Outcome) {
	if c.callerEnded != 0 && outcome != request.Unseen {
		outcome = request.Abandoned
	}
	for _, one := range slices.Concat(c.replied, c.told) {
		one.Outcome = outcome
		one.report()
	}
	c.endOpen(outcome)
	c.stopParsing()
	c.watcher.byAge.Remove(c.place)
	delete(c.watcher.byFlow, c.flow)
}
