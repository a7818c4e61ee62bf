package mysql

import (
	"cmp"
	"math"
	"strings"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "mysql" }

func (Protocol) IsShared() bool { return false }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	const version = 10
	return !byCaller && len(first) > 5 && first[2] == 0 && first[3] == 0 && first[4] == version && first[5] >= '0' && first[5] <= '9'
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, prepared: map[uint32]statement.Prepared{}}
}

// The abilities that change the protocol.
const (
	unreadable      = 1<<5 | 1<<11 | 1<<26 // zlib, TLS, zstd
	deprecateEOF    = 1 << 24
	queryAttributes = 1 << 27
)

// The commands.
const (
	login           = 0x00 // not a command on the wire
	quit            = 0x01
	initDB          = 0x02
	query           = 0x03
	ping            = 0x0e
	prepare         = 0x16
	execute         = 0x17
	sendLongData    = 0x18
	closeStatement  = 0x19
	resetStatement  = 0x1a
	setOption       = 0x1b
	fetch           = 0x1c
	resetConnection = 0x1f
	executeBulk     = 0xfa
)

// lastPrepared is MariaDB's id for the statement whose own id the caller does not know yet.
const lastPrepared = math.MaxUint32

type parser struct {
	asker     request.Asker
	abilities uint32
	session   statement.Session
	prepared  map[uint32]statement.Prepared
	queue     []call
	status    string // of the reply that is being read, if it succeeds
}

type call struct {
	request.Pending
	command   byte
	statement statement.Prepared // that it prepares or executes
	size      int                // of its first packet
}

func (p *parser) ReadRequests(s *request.Stream) error {
	hello, err := readPacket(s, 4)
	if p.abilities &= hello.number(0, 4); err != nil || p.abilities&unreadable != 0 {
		return cmp.Or(err, request.ErrOpaque)
	}
	p.queue = append(p.queue, call{Pending: p.asker.Ask("login"), command: login})
	return s.Repeat(p.readRequest)
}

func (p *parser) readRequest(s *request.Stream) error {
	k, err := readPacket(s, request.MaxHead)
	if err != nil || k.sequence != 0 { // a part of the login
		return err
	}
	c, name := call{command: k.kind(), size: k.size}, ""
	switch c.command {
	case query:
		name = p.session.Runs(p.nameOfQuery(string(k.head[1:])))
	case prepare:
		c.statement = statement.Prepare(statement.MySQL.Name(string(k.head[1:])), k.head)
		name, p.prepared[lastPrepared] = "prepare "+c.statement.Name, c.statement
	case execute, executeBulk:
		c.statement = p.prepared[k.number(1, 4)].OrUnknown()
		name = p.session.Runs(c.statement.Name)
	case closeStatement:
		delete(p.prepared, k.number(1, 4))
		return nil
	case quit, sendLongData:
		return nil
	default:
		name = map[byte]string{initDB: "USE", ping: "ping", resetStatement: "reset", resetConnection: "reset", setOption: "SET", fetch: "fetch"}[c.command]
	}
	if name == "" {
		return request.ErrOpaque
	}
	c.Pending = p.asker.Ask(name)
	c.statement.Show(c, k.head)
	p.queue = append(p.queue, c)
	return nil
}

func (p *parser) nameOfQuery(text string) string {
	text, noAttributes := strings.CutPrefix(text, "\x00\x01")
	if p.abilities&queryAttributes != 0 && !noAttributes { // values stand before the statement
		return statement.Unknown
	}
	return statement.MySQL.Name(text)
}
