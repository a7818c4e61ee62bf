package watch

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/pkg/harness/record"
)

const maxName = 200 // bytes

// call implements [request.Pending].
type call struct {
	request.Record
	*request.Content     // that of the record
	on                   *connection
	formerly             []string
	requestEnd, replyEnd int64 // positions in the two directions
	begun                bool  // its reply
	givenUp              bool  // see Watcher.GivenUp
}

// Ask implements [request.Asker].
func (c *connection) Ask(name string, formerly ...string) request.Pending {
	return c.ask(name, formerly...)
}

func (c *connection) ask(name string, formerly ...string) *call {
	one := &call{on: c, formerly: formerly, requestEnd: c.requests.sent}
	one.Kind = request.Kind{From: c.flow.From, To: c.flow.To, Port: c.flow.ToPort, Protocol: c.protocol, Name: strings.Clone(name[:min(len(name), maxName)])}
	one.Connection, one.Sent, c.open[one] = c.number, c.watcher.now(), true
	one.Content = &one.Record.Content
	c.relate(one)
	c.watcher.pending++
	c.watcher.paced = min(max(c.watcher.paced, one.Sent)+interval, one.Sent+(maxBurst+maxRate)*interval)
	if name != request.Connect {
		one.offer()
	}
	return one
}

// relate notes what a new call has to do with the earlier ones. The end of a transaction carries the identifiers of its statements.
func (c *connection) relate(one *call) {
	const longWait = 400 * time.Millisecond // a pipeline does not pause so long
	inOrder := c.protocol != request.TCP && !protocols.IsShared(c.protocol)
	if wait := time.Duration(one.Sent - c.lastAsked); inOrder && wait > longWait && len(c.open)+len(c.replied) > 1 {
		one.Behind = wait
	}
	c.lastAsked = one.Sent
	switch verb, _, _ := strings.Cut(one.Name, " "); verb {
	case "COMMIT", "EXEC":
		one.Include(&c.transaction)
		fallthrough
	case "BEGIN", "MULTI", "ROLLBACK":
		c.transaction = request.Content{}
	}
}

func (one *call) Carries(values []byte) {
	one.Content.Carries(values)
	one.on.transaction.Include(one.Content)
}

// Keeps ignores the requests between services, which the harness never repeats.
func (one *call) Keeps(head *http.Request) {
	if one.From == record.Clients {
		one.Content.Keeps(head)
	}
}

// offer makes the present segment a moment of the call.
func (one *call) offer() {
	w := one.on.watcher
	w.moments = append(w.moments, request.Moment{
		Kind: one.Kind, Formerly: one.formerly, Connection: one.Connection, Sent: one.Sent, Reply: one.begun, Empty: one.Status == request.Empty, Refuser: one,
	})
}

// Refusal needs a caller that has all that the callee has sent, up to the end of a message.
func (one *call) Refusal(action request.Action) request.Refusal {
	c := one.on
	c.watcher.mu.Lock()
	defer c.watcher.mu.Unlock()
	if d := c.replies; d.reader == nil || !d.reader.isIdle() || d.ended || d.acked != d.sent {
		return request.Refusal{}
	}
	return c.parser.Refusal(one, action)
}

func (one *call) Begin() {
	if !one.begun {
		one.begun = true
		one.offer()
	}
}

func (one *call) End(outcome request.Outcome, status string) {
	c := one.on
	if !c.open[one] {
		return
	}
	delete(c.open, one)
	if one.Outcome, one.Status = outcome, status; outcome != request.OK && outcome != request.Error {
		one.report()
		return
	}
	one.Begin()
	one.Replied, one.replyEnd, c.replied = c.watcher.now(), c.replies.sent, append(c.replied, one)
}

func (one *call) report() {
	c := one.on
	one.Arrived, one.Ended = one.Replied != 0 || one != c.connecting && c.requests.acked >= one.requestEnd, c.watcher.now()
	if one.Outcome == request.Abandoned {
		one.Ended = cmp.Or(c.callerEnded, one.Ended)
	}
	c.watcher.pending--
	c.watcher.found(one.Record)
}
