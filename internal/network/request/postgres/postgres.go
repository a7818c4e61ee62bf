package postgres

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "postgres" }

func (Protocol) IsShared() bool { return false }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return true }

func (Protocol) Begins(first []byte, byCaller bool) bool { return byCaller && isStartup(first) }

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, portals: map[string]statement.Text{}}
}

const maxQueue = 1 << 15

// The states of a session, as ReadyForQuery gives them.
const (
	idle          = "I"
	inTransaction = "T"
	failed        = "E"
)

type parser struct {
	asker     request.Asker
	requests  *request.Stream
	session   statement.Session
	portals   map[string]statement.Text
	parsed    statement.Run // the preparation of the statement that was parsed since the last one was executed
	queue     []call
	batch     batch
	negotiate bool // the next reply is a single byte
	loggedIn  bool
	listens   bool // notifications may come with any answer
	state     string
	values    []byte // of the last Bind
}

// call is a message that the server must answer.
type call struct {
	statement.Run
	pending    request.Pending // nil for a Sync that only ends other calls
	segment    int             // that brought its end
	untilReady bool            // its reply ends with ReadyForQuery
	prepares   bool
	status     string // if it succeeds
	returned   int    // bytes of rows that were looked at
}

func (c call) end(outcome request.Outcome, status string) {
	if c.pending != nil {
		c.pending.Has(c.Effects())
		c.pending.End(outcome, status)
	}
}

func (c call) has(effect request.Effect) {
	if c.pending != nil {
		c.pending.Has(effect)
	}
}

// readBody reads a length and what follows it.
func readBody(s *request.Stream, keep int) ([]byte, error) {
	size, err := s.Head(4, 4)
	if err != nil {
		return nil, err
	}
	return s.Head(int(binary.BigEndian.Uint32(size))-len(size), keep)
}

// readMessage returns the beginning of a message's body only if its type is one of "wanted".
func readMessage(s *request.Stream, wanted, others string) (kind byte, body []byte, err error) {
	kind, _ = s.ReadByte() // it has come
	if strings.IndexByte(wanted, kind) >= 0 {
		keep := request.MaxHead
		if kind == 'D' { // a row
			keep = request.MaxScanned
		}
		body, err = readBody(s, keep)
	} else if err = request.ErrOpaque; strings.IndexByte(others, kind) >= 0 {
		_, err = readBody(s, 0)
	}
	return kind, body, err
}

func (p *parser) ReadRequests(s *request.Stream) error {
	p.requests = s
	for {
		code, err := readBody(s, 2)
		if len(code) < 2 || err != nil {
			return cmp.Or(err, request.ErrOpaque)
		}
		if p.negotiate = binary.BigEndian.Uint16(code) != version; !p.negotiate {
			p.push(call{Run: statement.Run{Name: "login"}, untilReady: true})
			return s.Repeat(p.readRequest)
		}
	}
}

func (p *parser) push(c call) request.Pending {
	p.parsed = statement.Run{}
	c.segment = p.requests.Segment
	p.listens = p.listens || strings.Contains(c.Name, "LISTEN")
	if c.Name != "" {
		c.pending = p.asker.Ask(c.Name, c.Formerly...)
	}
	p.queue = append(p.queue, c)
	return c.pending
}

// readRequest needs only the first two texts of a message. pgproto3 would need all of it, which can have a gigabyte.
func (p *parser) readRequest(s *request.Stream) error {
	if len(p.queue) == 0 && p.batch.isClosed() {
		p.batch = batch{segment: s.Segment}
	}
	kind, body, err := readMessage(s, "QPBECD", "SFHXpdcf")
	if err != nil || len(p.queue) > maxQueue {
		return cmp.Or(err, request.ErrOpaque)
	}
	p.batch.add(kind, body)
	first, rest, _ := strings.Cut(string(body), "\x00")
	second, arguments, _ := strings.Cut(rest, "\x00")
	switch kind {
	case 'Q':
		p.run(statement.PostgreSQL.Read(first), body, true)
	case 'P':
		text := statement.PostgreSQL.Prepare(second, body)
		p.session.Remember(first, text)
		p.parsed = text.Preparation()
	case 'B':
		statement.Keep(p.portals, first, p.session.Prepared(second))
		p.values = append(p.values[:0], arguments[:min(len(arguments), request.MaxScanned)]...)
	case 'E':
		p.run(p.portals[first].OrUnknown(), p.values, false)
	case 'C':
		p.close(first)
	case 'S':
		p.push(call{Run: p.parsed, untilReady: true})
	case 'H':
		if p.parsed.Name != "" {
			p.push(call{Run: p.parsed, prepares: true})
		}
	case 'F':
		p.push(call{Run: statement.Run{Name: "function call"}, untilReady: true})
	}
	return nil
}

func (p *parser) run(text statement.Text, values []byte, untilReady bool) {
	run := p.session.Run(text)
	run.Show(p.push(call{Run: run, untilReady: untilReady}), values)
}

// close takes S and the name of a statement, or P and that of a portal.
func (p *parser) close(what string) {
	if name, isStatement := strings.CutPrefix(what, "S"); isStatement {
		p.session.Forget(name)
	} else {
		delete(p.portals, strings.TrimPrefix(what, "P"))
	}
}

func (p *parser) ReadReplies(s *request.Stream) error { return s.Repeat(p.readReply) }

func (p *parser) readReply(s *request.Stream) error {
	if p.negotiate {
		if answer, _ := s.ReadByte(); answer != 'N' {
			return request.ErrOpaque
		}
		return nil
	}
	wanted := "ECZ"
	if len(p.queue) > 0 && p.queue[0].pending != nil && p.queue[0].returned < request.MaxScanned {
		wanted = "ECZD"
	}
	kind, body, err := readMessage(s, wanted, "123ADGHIKNRSTVWZcdnstv")
	if err != nil || len(p.queue) == 0 {
		return err
	}
	switch first := p.queue[0]; kind {
	case 'D':
		if p.queue[0].returned += len(body); len(body) > 0 {
			first.pending.Returns(body)
		}
	case 'E':
		var e pgproto3.ErrorResponse
		_ = e.Decode(body) // the code comes before the parts that may have been cut off
		first.end(request.Error, fmt.Sprintf("%.5s", e.Code))
	case 'C', 'I', 's':
		if strings.HasPrefix(first.Name, "COMMIT") && bytes.HasPrefix(body, []byte("ROLLBACK")) {
			first.end(request.Error, "ROLLBACK")
		}
		if p.queue[0].status = ""; bytes.HasSuffix(body, []byte(" 0\x00")) { // as in SELECT 0
			p.queue[0].status = request.Empty
		}
		p.queue[0].NoteResult(p.queue[0].status == request.Empty)
		if !first.untilReady {
			p.executed()
		}
	case '1':
		if first.prepares {
			p.executed()
		}
	case 'G': // during a COPY, the server ignores the Sync that was sent with it
		if !first.untilReady && len(p.queue) > 1 {
			p.queue = slices.Delete(p.queue, 1, 2)
		}
	case 'W': // replication
		first.end(request.OK, "")
		return request.ErrOpaque
	case 'Z':
		p.state = string(body)
		p.ready()
	}
	return nil
}

// executed ends the first call, unless a Sync follows it. That commits, and can still fail.
func (p *parser) executed() {
	first := p.queue[0]
	if p.queue = p.queue[1:]; len(p.queue) > 0 && p.queue[0].pending == nil {
		p.queue[0].pending, p.queue[0].status = first.pending, first.status
		first.has(first.Effects())
	} else {
		first.end(request.OK, first.status)
	}
}

// ready ends the calls up to a query or a Sync. After an error, the server has skipped those before it.
func (p *parser) ready() {
	p.loggedIn = true
	for len(p.queue) > 0 {
		c := p.queue[0]
		p.queue = p.queue[1:]
		if !c.untilReady {
			c.end(request.Error, "skipped")
			continue
		}
		if p.state == idle {
			c.has(request.EndsTransaction)
		} else {
			c.has(request.InTransaction)
		}
		c.end(request.OK, c.status)
		break
	}
	if p.state == idle && len(p.queue) == 0 {
		p.session.EndTransaction()
	}
}
