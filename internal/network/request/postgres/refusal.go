package postgres

import (
	"encoding/binary"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"whitewater/internal/network/request"
)

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	at := slices.IndexFunc(p.queue, func(c call) bool { return c.pending == of })
	switch {
	case at < 0:
	case action == request.Refuse:
		return p.shutdown(at)
	case action == request.Abort:
		return p.abort(at)
	}
	return request.Refusal{}
}

// shutdown ends the connection at a call of the queue. The server must have none of the calls before it, or it would answer them.
func (p *parser) shutdown(at int) request.Refusal {
	switch {
	case at > 0 && p.queue[0].segment != p.requests.Segment:
		return request.Refusal{}
	case p.loggedIn:
		return request.Refusal{Reply: failure("FATAL", "57P01", "terminating connection due to administrator command")}
	}
	return request.Refusal{Reply: failure("FATAL", "57P03", "the database system is shutting down")}
}

func failure(severity, code, text string) string {
	e := pgproto3.ErrorResponse{Severity: severity, SeverityUnlocalized: severity, Code: code, Message: text}
	encoded, _ := e.Encode(nil) // it is not too long
	return string(encoded)
}

// The kinds of the messages of a batch that can be aborted: a query, or executions of which the server skips all after an error.
// Drivers may send a BEGIN before them, which is the group.
var (
	alone       = regexp.MustCompile(`^()(?:Q|[PBD]*E[PBDE]*S)$`)
	behindBegin = regexp.MustCompile(`^(Q|P?D?BD?ES?)(?:Q|[PBD]*E[PBDE]*S)$`)
)

// abort fails a call of the queue as a conflict with another transaction does. The error comes before the answers to its Parse and its
// Bind, so the caller knows that the server has neither.
func (p *parser) abort(at int) request.Refusal {
	c := p.queue[at]
	isWithheld := p.batch.segment == p.requests.Segment && p.requests.IsIdle() && len(p.batch.kinds) < maxBatch
	if !isWithheld || !p.loggedIn || p.listens || p.state == failed || (!c.MayDeadlock && !c.MayNotSerialize) {
		return request.Refusal{}
	}
	begin, begun, isFirst := p.before(at)
	if !isFirst {
		return request.Refusal{}
	}
	conflict := failure("ERROR", "40P01", "deadlock detected")
	switch {
	case c.MayNotSerialize && c.MayDeadlock:
		conflict = failure("ERROR", "40001", "could not serialize access due to concurrent update")
	case c.MayNotSerialize:
		conflict = failure("ERROR", "40001", "could not serialize access due to read/write dependencies among transactions")
	}
	instead, state := undo(c.Commits, begin != "" || p.state == inTransaction)
	readies := strings.Count(begun, message('Z', inTransaction)) + 1
	return request.Refusal{
		Reply:     begun + conflict + message('Z', state),
		LacksLock: !c.MayNotSerialize && !c.HoldsLock,
		Instead:   begin + instead,
		IsWhole:   func(answer []byte) bool { return countReadies(answer) >= readies },
	}
}

// before returns the messages of the BEGIN before a call, if there is one, and the answer to them. It reports whether the call is
// otherwise the first of a batch that can be aborted.
func (p *parser) before(at int) (messages, answer string, isFirst bool) {
	shape := alone
	if at > 0 {
		hasOther := slices.ContainsFunc(p.queue[1:at], func(c call) bool { return c.pending != nil })
		if !p.queue[0].Begins || hasOther || p.state != idle {
			return "", "", false
		}
		shape = behindBegin
	}
	groups := shape.FindSubmatch(p.batch.kinds)
	if groups == nil {
		return "", "", false
	}
	return p.batch.replay(len(groups[1]))
}

// undo returns the messages that leave a session as a failed statement does, and its state after them. They use a statement with a name,
// because a query would destroy the caller's unnamed one.
func undo(commits, isOpen bool) (messages, state string) {
	const name, none = "whitewater_abort\x00", "\x00\x00"
	sync := message('S', "")
	switch {
	case !isOpen:
		return sync, idle
	case commits:
		run := message('B', name+name+none+none+none) + message('E', name+none+none)
		return message('P', name+"ROLLBACK\x00"+none) + run + message('C', "S"+name) + sync, idle
	}
	return message('P', name+"whitewater_aborts_this_transaction\x00"+none) + sync, failed // the server's log shows this syntax error
}

// countReadies counts the whole messages ReadyForQuery.
func countReadies(answer []byte) (count int) {
	const head = 5
	for len(answer) >= head {
		size := 1 + int(binary.BigEndian.Uint32(answer[1:]))
		if size > len(answer) {
			break
		}
		if answer[0] == 'Z' {
			count++
		}
		answer = answer[size:]
	}
	return count
}
