package testcmd

import (
	"cmp"
	"fmt"
	"regexp"
	"sync"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// serverError matches the statuses of HTTP that blame the server.
var serverError = regexp.MustCompile(`^5\d\d$`)

// tape follows the requests of the suite's present try. Any goroutine may use it.
type tape struct {
	mu       sync.Mutex
	began    int64
	lastSent int64 // of any request that has ended
	present  suite.Tape
	reader   Reader
}

func (t *tape) begin() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.began = record.Monotonic()
	t.present = suite.Tape{}
}

func (t *tape) add(r request.Record) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if r.Sent-int64(r.Connecting) < t.began { // an earlier try has given it up
		return
	}
	t.lastSent = max(t.lastSent, r.Sent)
	t.present.Add(t.reader.ReadCall(r))
}

// ReadCall tells what a request of the suite means for its test.
func (reader *Reader) ReadCall(r request.Record) suite.Request {
	p := reader.purposes.of(r.Kind)
	one := suite.Request{Name: r.Name, Writes: p.MayWrite, Opaque: r.IsTurn() || r.Outcome == request.Unseen, Sent: r.Sent, Ended: r.Ended}
	one.Removes = p.Removes
	one.Connecting = r.Connecting
	one.Answer = cmp.Or(r.Status, "ok")
	if r.Outcome == request.Error || (r.Outcome != request.OK && r.IsAwaited()) {
		one.Answer = answerOfFailed(r)
		one.Error = describe(r)
		one.Unsent = r.Name == request.Connect
		one.Refused = r.Outcome != request.Error || protocols.Meaning(r) == request.Unavailable || serverError.MatchString(r.Status)
	} else if text, blamesServer := suite.ErrorInside(request.ValuesOf(&r).Exchange, r.Name); text != "" {
		one.Answer = text
		one.Error = fmt.Sprintf("`%s` to %s got %s", r.Name, r.To, text)
		one.Refused = blamesServer
	}
	return one
}

// times returns when the present try began, and when the last request was sent that has ended.
func (t *tape) times() (began, lastSent int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.began, t.lastSent
}

func (t *tape) end() (suite.Try, []suite.Write) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.present.Try(), t.present.Writes()
}

// openRequests returns those of the suite's present try that still wait for their reply.
func (c *Composer) openRequests() []request.Record {
	began, _ := c.tape.times()
	return c.o.Open(began)
}

// endTry returns what the try that has just ended has shown, apart from its failures.
func (c *Composer) endTry() suite.Try {
	for _, r := range c.openRequests() {
		c.tape.add(r)
	}
	try, _ := c.tape.end()
	for _, other := range c.o.Commands {
		runsBeside := other.Kind != runfolder.First && !other.Kind.IsLast()
		try.Legible = try.Legible && !runsBeside
	}
	return try
}
