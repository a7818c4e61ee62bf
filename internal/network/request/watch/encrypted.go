package watch

import (
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/tls"
)

// encrypted is the state of a connection with TLS. Only a step of the handshake that has an answer, and data, begin a turn.
type encrypted struct {
	tls.Follower
	step     *call    // the open turn of the handshake
	formerly []string // the name that the next turn had when the end of the handshake counted as its beginning

	// A record that may be the reply to the open turn is no moment for a fault. It counts as the reply if the caller goes on.
	doubtfulAt int64 // when it came; 0: none has
	mayBeAlert bool  // the caller would leave after that, too
}

// takeTLS returns false if the bytes are not TLS.
func (c *connection) takeTLS(data []byte, byCaller bool) bool {
	const lastBeginning = 4096 // a protocol that changes to TLS does so early
	prelude := 0
	if c.tls == nil && byCaller && c.requests.sent-int64(len(data)) < lastBeginning {
		prelude = tls.Find(data)
		if prelude >= 0 {
			c.tls = &encrypted{step: c.turn}
			c.turn = nil
		}
	}
	if c.tls == nil {
		return false
	}
	contents, isTLS := c.tls.Read(data[prelude:], byCaller)
	switch {
	case !isTLS:
		c.stopParsing()
	case byCaller:
		c.takeFromTLSClient(contents, len(data))
	default:
		c.takeFromTLSServer(contents)
	}
	return isTLS
}

func (c *connection) takeFromTLSClient(contents tls.Contents, size int) {
	t := c.tls
	if contents.Handshake > 0 {
		t.step = c.addTo(t.step, size-contents.Data)
		t.step.Encrypted = true
	}
	if contents.Finishes && t.formerly == nil {
		t.formerly = []string{request.Turn(size)}
	}
	if contents.MayClose {
		c.callerLeaves()
	}
	if contents.Data > 0 {
		c.acceptDoubtfulReply()
		c.turn = c.addTo(c.turn, contents.Data, t.formerly...)
		c.turn.Encrypted = true
		t.formerly = nil
	}
}

func (c *connection) takeFromTLSServer(contents tls.Contents) {
	t := c.tls
	t.formerly = nil
	if contents.Handshake > 0 && t.step != nil {
		t.step.End(request.OK, "")
		t.step = nil
	}
	if contents.HasTicket {
		t.doubtfulAt = 0
	}
	switch {
	case c.turn == nil, c.requests.acked < c.turn.requestEnd: // the server does not have the request yet
	case contents.Data > 0:
		c.turn.End(request.OK, "")
		c.turn = nil
		t.doubtfulAt = 0
	case contents.MayBeTicket, contents.MayClose && t.doubtfulAt == 0:
		t.doubtfulAt = c.watcher.now()
		t.mayBeAlert = !contents.MayBeTicket
	}
}

// callerLeaves says that the caller sends no more. Unless the callee has left first, it seems to have what it waited for.
func (c *connection) callerLeaves() {
	if c.tls != nil && !c.tls.mayBeAlert && c.calleeEnded == 0 {
		c.acceptDoubtfulReply()
	}
}

func (c *connection) acceptDoubtfulReply() {
	if c.tls.doubtfulAt == 0 {
		return
	}
	delete(c.open, c.turn)
	c.turn.Outcome = request.OK
	c.turn.Replied = c.tls.doubtfulAt
	c.turn.report()
	c.turn = nil
	c.tls.doubtfulAt = 0
}
