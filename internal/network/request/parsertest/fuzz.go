package parsertest

import (
	"strings"
	"testing"

	"whitewater/internal/network/request"
)

// Fuzz gives a parser any requests and replies, of which the corpus has pairs. It calls the parser directly, because a watcher survives
// a panic.
func Fuzz(f *testing.F, p request.Protocol) {
	f.Helper()
	f.Fuzz(func(_ *testing.T, requests, replies string) {
		if requests != "" && replies != "" {
			p.Begins([]byte(requests), true)
			p.Begins([]byte(replies), false)
		}
		asked := &calls{protocol: p}
		parser := p.NewParser(asked)
		_ = parser.ReadRequests(request.NewStream(strings.NewReader(requests)))
		asked.refuse(parser, replies)
		_ = parser.ReadReplies(request.NewStream(strings.NewReader(replies)))
		asked.refuse(parser, replies)
	})
}

// calls implements [request.Asker].
type calls struct {
	protocol request.Protocol
	all      []request.Pending
}

func (c *calls) Ask(name string, _ ...string) request.Pending {
	c.protocol.Purpose(name)
	one := &ignored{protocol: c.protocol}
	c.all = append(c.all, one)
	return one
}

func (c *calls) Tell(name string, _ []byte) request.Pending { return c.Ask(name) }

func (c *calls) Deliver(name, status string, _ []byte) {
	c.protocol.Purpose(name)
	c.protocol.Meaning(status)
}

func (c *calls) refuse(parser request.Parser, answer string) {
	for _, one := range c.all {
		for _, action := range []request.Action{request.Refuse, request.Throttle, request.Abort} {
			if r := parser.Refusal(one, action); r.Instead != "" {
				r.IsWhole([]byte(answer))
			}
		}
	}
}

// ignored implements [request.Pending].
type ignored struct {
	request.Content
	protocol request.Protocol
}

func (*ignored) Begin() {}

func (*ignored) AlsoWrites(string) {}

func (*ignored) HasBody(_, _ int64) {}

func (one *ignored) Rename(name string) { one.protocol.Purpose(name) }

func (one *ignored) End(_ request.Outcome, status string) { one.protocol.Meaning(status) }
