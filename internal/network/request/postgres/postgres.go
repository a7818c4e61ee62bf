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

func (Protocol) Begins(first []byte, byCaller bool) bool {
	if len(first) < 8 || !byCaller {
		return false
	}
	size, major := binary.BigEndian.Uint32(first), binary.BigEndian.Uint16(first[4:])
	return size >= 8 && size <= maxStartup && (major == version || major == negotiation)
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, prepared: map[string]statement.Prepared{}}
}

const (
	maxStartup  = 10_000
	version     = 3
	negotiation = 1234 // in place of the version: the caller asks for encryption, or cancels a query
	maxQueue    = 1 << 15
)

type parser struct {
	asker     request.Asker
	session   statement.Session
	prepared  map[string]statement.Prepared // statements and portals, by S or P and their own name
	parsed    string                        // the statement that was parsed since the last one was executed
	queue     []call
	negotiate bool // the next reply is a single byte
	loggedIn  bool
	values    []byte // of the last Bind
}

// call is a message that the server must answer.
type call struct {
	pending           request.Pending // nil for a Sync that only ends other calls
	untilReady        bool            // its reply ends with ReadyForQuery
	commits, prepares bool
	status            string // if it succeeds
	returned          int    // bytes of rows that were looked at
}

func (c call) end(outcome request.Outcome, status string) {
	if c.pending != nil {
		c.pending.End(outcome, status)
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
	for {
		code, err := readBody(s, 2)
		if len(code) < 2 || err != nil {
			return cmp.Or(err, request.ErrOpaque)
		}
		if p.negotiate = binary.BigEndian.Uint16(code) != version; !p.negotiate {
			p.push("login", true)
			return s.Repeat(p.readRequest)
		}
	}
}

func (p *parser) push(name string, untilReady bool) request.Pending {
	c := call{untilReady: untilReady, commits: strings.HasPrefix(name, "COMMIT"), prepares: !untilReady && name == p.parsed}
	if p.parsed = ""; name != "" {
		c.pending = p.asker.Ask(name)
	}
	p.queue = append(p.queue, c)
	return c.pending
}

// readRequest needs only the first two texts of a message. pgproto3 would need all of it, which can have a gigabyte.
func (p *parser) readRequest(s *request.Stream) error {
	kind, body, err := readMessage(s, "QPBEC", "SFDHXpdcf")
	if err != nil || len(p.queue) > maxQueue {
		return cmp.Or(err, request.ErrOpaque)
	}
	first, rest, _ := strings.Cut(string(body), "\x00")
	second, arguments, _ := strings.Cut(rest, "\x00")
	switch kind {
	case 'Q':
		p.run(statement.Prepared{Name: statement.PostgreSQL.Name(first)}, body, true)
	case 'P':
		prepared := statement.Prepare(statement.PostgreSQL.Name(second), body)
		p.remember("S"+first, prepared)
		p.parsed = "prepare " + prepared.Name
	case 'B':
		p.remember("P"+first, p.prepared["S"+second])
		p.values = append(p.values[:0], arguments[:min(len(arguments), request.MaxScanned)]...)
	case 'E':
		p.run(p.prepared["P"+first].OrUnknown(), p.values, false)
	case 'C':
		delete(p.prepared, first)
	case 'S':
		p.push(p.parsed, true)
	case 'H':
		if p.parsed != "" {
			p.push(p.parsed, false)
		}
	case 'F':
		p.push("function call", true)
	}
	return nil
}

func (p *parser) run(s statement.Prepared, values []byte, untilReady bool) {
	if pending := p.push(p.session.Runs(s.Name), untilReady); pending != nil {
		s.Show(pending, values)
	}
}

func (p *parser) remember(key string, s statement.Prepared) {
	const longest = 100
	if _, known := p.prepared[key]; known || len(key) == 1 || len(p.prepared) < statement.MaxPrepared && len(key) <= longest {
		p.prepared[key] = s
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
		if first.commits && bytes.HasPrefix(body, []byte("ROLLBACK")) {
			first.end(request.Error, "ROLLBACK")
		}
		if p.queue[0].status = ""; bytes.HasSuffix(body, []byte(" 0\x00")) { // as in SELECT 0
			p.queue[0].status = request.Empty
		}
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
		p.ready(string(body) == "I")
	}
	return nil
}

// executed ends the first call, unless a Sync follows it. That commits, and can still fail.
func (p *parser) executed() {
	first := p.queue[0]
	if p.queue = p.queue[1:]; len(p.queue) > 0 && p.queue[0].pending == nil {
		p.queue[0].pending, p.queue[0].status = first.pending, first.status
	} else {
		first.end(request.OK, first.status)
	}
}

// ready ends the calls up to a query or a Sync. After an error, the server has skipped those before it. "idle" says that no
// transaction is open.
func (p *parser) ready(idle bool) {
	p.loggedIn = true
	for len(p.queue) > 0 {
		c := p.queue[0]
		if p.queue = p.queue[1:]; c.untilReady {
			if idle && c.pending != nil {
				c.pending.Has(request.EndsTransaction)
			}
			c.end(request.OK, c.status)
			return
		}
		c.end(request.Error, "skipped")
	}
}

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse {
		return request.Refusal{}
	}
	if len(p.queue) == 0 || p.queue[0].pending != of {
		return request.Refusal{}
	}
	e := pgproto3.ErrorResponse{Severity: "FATAL", SeverityUnlocalized: "FATAL", Code: "57P03", Message: "the database system is shutting down"}
	if p.loggedIn {
		e.Code, e.Message = "57P01", "terminating connection due to administrator command"
	}
	message, _ := e.Encode(nil) // it is not too long
	return request.Refusal{Reply: string(message)}
}
