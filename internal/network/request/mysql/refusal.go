package mysql

import (
	"bytes"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	at := slices.IndexFunc(p.queue, func(c call) bool { return c.Pending == of })
	switch {
	case at < 0, p.queue[0].packet.size == fullPacket:
	case action == request.Refuse:
		return p.shutdown(at)
	case action == request.Abort && len(p.queue) == 1:
		return p.deadlock(p.queue[0])
	}
	return request.Refusal{}
}

// shutdown ends the connection at a call of the queue. The server must have none of the calls before it, or it would answer them.
func (p *parser) shutdown(at int) request.Refusal {
	const failure = "\xff\x1d\x04#08S01Server shutdown in progress" // error 1053
	switch first := p.queue[0]; {
	case at > 0 && first.segment != p.requests.Segment:
		return request.Refusal{}
	case first.command == login: // the greeting came before it
		return request.Refusal{Reply: encode(2, failure)}
	}
	return request.Refusal{Reply: encode(1, failure)}
}

// deadlock fails the only call, and rolls its whole transaction back, as InnoDB does.
func (p *parser) deadlock(c call) request.Refusal {
	const failure = "\xff\xbd\x04#40001Deadlock found when trying to get lock; try restarting transaction" // error 1213
	const withoutValues = 10                                                                               // the size of such an execution
	isWithheld := p.isAlone && !c.isSplit && c.segment == p.requests.Segment && p.requests.IsIdle()
	if !isWithheld || !c.MayDeadlock {
		return request.Refusal{}
	}
	rollback := p.encodeQuery("ROLLBACK")
	instead := []string{rollback}
	if c.command != query && c.packet.size > withoutValues {
		if len(c.packet.head) < c.packet.size {
			return request.Refusal{}
		}
		// Many drivers send the types of the values only once. So the server must get the execution, at a time when it refuses to write.
		instead = append(instead, p.encodeQuery("START TRANSACTION READ ONLY"), encode(0, string(c.packet.head)), rollback)
	}
	abilities := p.abilities
	return request.Refusal{
		Reply:     encode(1, failure),
		LacksLock: !c.HoldsLock,
		Instead:   strings.Join(instead, ""),
		IsWhole:   func(answer []byte) bool { return hasReplies(answer, len(instead), abilities) },
	}
}

func (p *parser) encodeQuery(text string) string {
	if p.abilities&queryAttributes != 0 {
		text = noAttributes + text
	}
	return encode(0, string([]byte{query})+text)
}

func encode(sequence byte, body string) string {
	return string([]byte{byte(len(body)), byte(len(body) >> 8), byte(len(body) >> 16), sequence}) + body
}

// hidden takes the values of a reply that no caller gets.
type hidden struct{ request.Pending }

func (hidden) Returns([]byte) {}

// hasReplies reports whether an answer has so many whole replies. It must parse them, because the numbers of packets wrap around.
func hasReplies(answer []byte, count int, abilities uint32) bool {
	p := &parser{abilities: abilities}
	s := request.NewStream(bytes.NewReader(answer))
	for range count {
		if _, err := p.readResults(s, &call{Pending: hidden{}}); err != nil {
			return false
		}
	}
	return true
}
