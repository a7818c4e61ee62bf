package watch

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/pkg/harness/record"
)

const maxName = 200 // bytes

// shortened returns a name that shares no memory with the request.
func shortened(name string) string { return strings.Clone(name[:min(len(name), maxName)]) }

// call implements [request.Pending].
type call struct {
	request.Record
	*request.Content     // that of the record
	on                   *connection
	origin               *call // the request of a client that has caused it, or itself; may be nil
	formerly             []string
	firstName            string // see [request.Moment]
	requestEnd, replyEnd int64  // positions in the two directions
	begun                bool   // its reply
	isLeft               bool   // see connection.leaveStreams
	givenUp              bool   // see Watcher.GivenUp
	asksForWebSocket     bool
	lastMoment           int // its index among those of its segment
	cut                  cut
	step                 request.Step
}

// Ask implements [request.Asker].
func (c *connection) Ask(name string, formerly ...string) request.Pending {
	return c.ask(name, formerly...)
}

func (c *connection) ask(name string, formerly ...string) *call {
	one := c.newCall(name)
	for _, former := range formerly {
		one.formerly = append(one.formerly, shortened(former))
	}
	c.open[one] = true
	c.noteWait(one)
	c.relate(one)
	if name != request.Connect {
		c.usage.note(one)
		one.offer()
	}
	return one
}

// Tell implements [request.Asker].
func (c *connection) Tell(name string, values []byte) request.Pending {
	one := c.newCall(name)
	one.Lone = true
	one.Carries(values)
	c.transactions.Answer(one.step, &one.Record)
	c.told = append(c.told, one)
	c.usage.note(one)
	one.offer()
	return one
}

// Deliver implements [request.Asker].
func (c *connection) Deliver(name, status string, values []byte) {
	one := c.newCall(name)
	one.Lone = true
	one.Status = status
	one.Outcome = request.OK
	if status != "" {
		one.Outcome = request.Error
	}
	c.transactions.Answer(one.step, &one.Record)
	one.Returns(values)
	one.noteMessage()
	one.Begin()
	one.awaitReceipt(one.Sent)
}

func (c *connection) newCall(name string) *call {
	one := &call{on: c, requestEnd: c.requests.sent}
	one.Kind = request.Kind{From: c.flow.From, To: c.flow.To, Port: c.flow.ToPort, Protocol: c.protocol, Name: shortened(name)}
	one.Connection = c.number
	one.WebSocket = c.isWebSocket
	one.Sent = c.watcher.now()
	one.Connecting = c.handshake
	c.handshake = 0
	one.Content = &one.Record.Content
	one.step = c.transactions.Ask(one.Name, c.purposeOf(one.Kind), len(c.open) > 0)
	c.watcher.pending++
	c.watcher.paced = min(max(c.watcher.paced, one.Sent)+interval, one.Sent+(maxBurst+maxRate)*interval)
	return one
}

// noteWait notes whether the caller had waited for long for an earlier reply before it sent a new request.
func (c *connection) noteWait(one *call) {
	const longWait = 400 * time.Millisecond // a pipeline does not pause so long
	wait := time.Duration(one.Sent - c.lastAsked)
	c.lastAsked = one.Sent
	if wait <= longWait || c.protocol == request.TCP || protocols.IsShared(c.protocol) {
		return
	}
	if len(c.open) > 1 || slices.ContainsFunc(c.replied, (*call).IsAwaited) {
		one.Behind = wait
	}
}

// relate lets the end of a transaction carry the identifiers of its statements.
func (c *connection) relate(one *call) {
	purpose := one.step.Purpose
	if purpose.Commits {
		one.Include(&c.transaction)
	}
	if purpose.Commits || purpose.Begins {
		c.transaction = request.Content{}
	}
}

// purposeOf remembers the purposes of some names, because a protocol may take microseconds to find one.
func (c *connection) purposeOf(k request.Kind) request.Purpose {
	const most = 64
	if k.Protocol == request.TCP {
		return request.Purpose{MayWrite: true}
	}
	purpose, known := c.purposes[k.Name]
	if known {
		return purpose
	}
	if c.purposes == nil || len(c.purposes) == most {
		c.purposes = map[string]request.Purpose{}
	}
	purpose = protocols.Purpose(k)
	c.purposes[k.Name] = purpose
	return purpose
}

func (one *call) Carries(values []byte) {
	one.Content.Carries(values)
	one.on.transaction.Include(one.Content)
}

func (one *call) AlsoWrites(name string) { one.step.Hidden = shortened(name) }

// writes returns those of the call's present moment.
func (one *call) writes() request.Names {
	if one.Outcome == request.OK && one.ChangeFor(one.step.Purpose) == request.Unchanged {
		return ""
	}
	return one.step.Writes()
}

// Keeps does not keep the requests between services, which the harness never repeats.
func (one *call) Keeps(head *http.Request) {
	one.asksForWebSocket = asksForWebSocket(head)
	if one.From == record.Clients {
		one.Content.Keeps(head)
	}
}

// formerTurn is the turn that a connection would be in without its parser. The first moment of each side in it also has its name.
type formerTurn struct {
	name     string
	byCaller bool // the last segment
	isNamed  bool // that side has had its moment
}

func (t *formerTurn) follow(size int, byCaller bool) {
	if byCaller == t.byCaller {
		return
	}
	t.byCaller = byCaller
	t.isNamed = false
	if byCaller {
		t.name = request.Turn(size)
	}
}

// formerNames returns the names that the call's present moment had in earlier releases.
func (one *call) formerNames() []string {
	t := one.on.formerTurn
	if t == nil || t.isNamed {
		return one.formerly
	}
	t.isNamed = true
	return append(slices.Clip(one.formerly), t.name)
}

// Rename changes the call's moment if that is in the present segment. Otherwise it offers a second one.
func (one *call) Rename(name string) {
	if one.begun || !one.on.open[one] {
		return
	}
	one.firstName = one.Name
	one.formerly = append(one.formerly, one.Name)
	one.Name = shortened(name)
	one.step.Name = one.Name
	one.step.Purpose = one.on.purposeOf(one.Kind)
	w := one.on.watcher
	if len(one.Allows) == 0 && one.on.usage.sample.takesName(one.Name) {
		w.sampled = append(w.sampled, one)
	}
	m := one.moment()
	first := slices.IndexFunc(w.moments, func(other request.Moment) bool { return other.Answerer == m.Answerer })
	if first >= 0 {
		w.moments[first] = m
		return
	}
	m.IsSecond = true
	w.moments = append(w.moments, m)
}

// offer makes the present segment a moment of the call.
func (one *call) offer() {
	c := one.on
	one.lastMoment = len(c.watcher.moments)
	c.watcher.moments = append(c.watcher.moments, one.moment())
	if !one.begun && c.usage.sample.hasLast {
		c.watcher.sampled = append(c.watcher.sampled, one)
	}
}

func (one *call) moment() request.Moment {
	c := one.on
	m := request.Moment{
		Kind: one.Kind, Formerly: request.NamesOf(one.formerNames()), FirstName: one.firstName, Connection: one.Connection, Sent: one.Sent,
		Reply: one.begun, Empty: one.Status == request.Empty, Answerer: one, Refuser: one,
	}
	switch {
	case one.Lone && one.begun:
		m.Offset = c.replies.offset()
	case one.Lone:
		m.Offset = c.requests.offset()
	}
	return m
}

// Refusal implements [request.Refuser].
func (one *call) Refusal() string { return one.Answer(request.Refuse).Reply }

// Answer implements [request.Answerer].
func (one *call) Answer(action request.Action) request.Refusal {
	w := one.on.watcher
	w.mu.Lock()
	defer w.mu.Unlock()
	return one.refusal(action)
}

// refusal needs a caller that has all that the callee has sent, up to the end of a message.
func (one *call) refusal(action request.Action) request.Refusal {
	c := one.on
	if d := c.replies; d.reader == nil || !d.reader.isIdle() || d.ended || d.acked != d.sent {
		return request.Refusal{}
	}
	return c.parser.Refusal(one, action)
}

// noteErrors notes with which errors any real server could answer the request now.
func (one *call) noteErrors() {
	one.Allows = nil
	for _, action := range request.Errors() {
		if one.refusal(action).IsUsual() {
			one.Allows = append(one.Allows, action)
		}
	}
}

func (one *call) Begin() {
	if !one.begun {
		one.begun = true
		one.offer()
	}
}

func (one *call) End(outcome request.Outcome, status string) {
	c := one.on
	if one.Lone && one.Ended == 0 { // it is reported when it is acknowledged
		one.Outcome, one.Status = outcome, status
	}
	if !c.open[one] {
		return
	}
	delete(c.open, one)
	one.Outcome = outcome
	one.Status = status
	if outcome != request.OK && outcome != request.Error {
		one.report()
		return
	}
	if one.asksForWebSocket && status == switchingProtocols {
		one.WebSocket = true
		c.isWebSocket = true
	}
	if !one.IsTurn() { // no commit can be seen any more
		c.transactions.Answer(one.step, &one.Record)
	}
	one.noteMessage()
	one.Begin()
	one.awaitReceipt(c.watcher.now())
}

// awaitReceipt lets the call end when the caller's machine has acknowledged all that the callee has sent so far.
func (one *call) awaitReceipt(replied int64) {
	c := one.on
	one.Replied = replied
	one.replyEnd = c.replies.sent
	c.replied = append(c.replied, one)
}

func (one *call) report() {
	c := one.on
	one.Arrived = one.Replied != 0 || (one != c.connecting && c.requests.acked >= one.requestEnd)
	one.ReplyBegan = one.begun
	one.Ended = c.watcher.now()
	if one.Outcome == request.Abandoned {
		one.Ended = cmp.Or(c.callerEnded, one.Ended)
	}
	if one.Lone && one.Outcome == request.Dead { // nobody waits for it
		one.Outcome = request.Open
	}
	c.watcher.pending--
	c.watcher.found(one.Record)
}
