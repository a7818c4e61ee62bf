package mysql

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strings"
	"unicode"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "mysql" }

func (Protocol) IsShared() bool { return false }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return true }

func (Protocol) Begins(first []byte, byCaller bool) bool { return !byCaller && isGreeting(first) }

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, prepared: map[uint32]statement.Text{}}
}

// greeting matches the head of a first packet, the version of the protocol, that of the server, a number, a salt and a filler.
var greeting = regexp.MustCompile(`(?s)^..\x00\x00\x0a\d+\.[ -~]*\x00.{12}\x00`)

// isGreeting reports whether some bytes are a server's first packet, or its beginning. Nothing follows it until the caller has answered.
func isGreeting(first []byte) bool {
	const longest = 256
	head := packet{head: first}
	ascii := bytes.Clone(first[:min(len(first), longest)])
	for i, c := range ascii {
		ascii[i] = min(c, unicode.MaxASCII) // the expression would take several bytes for one letter
	}
	return greeting.Match(ascii) && len(first) <= 4+int(head.number(0, 3))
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

// noAttributes stands before the text of a query without attributes, if both sides know of them.
const noAttributes = "\x00\x01"

type parser struct {
	asker     request.Asker
	requests  *request.Stream
	abilities uint32
	session   statement.Session
	prepared  map[uint32]statement.Text
	queue     []call
	status    string // of the reply that is being read, if it succeeds

	lastSegment int  // that brought the end of the caller's last packet
	isAlone     bool // that packet began its segment, and ended in it
	hasLongData bool // the server holds values for the next execution
}

type call struct {
	request.Pending
	statement.Run
	packet  packet
	command byte
	text    statement.Text // that it prepares
	segment int            // that brought its end
	isSplit bool           // some of its values came before it
}

func (p *parser) ReadRequests(s *request.Stream) error {
	p.requests = s
	hello, err := readPacket(s, 4)
	p.abilities &= hello.number(0, 4)
	if err != nil || p.abilities&unreadable != 0 {
		return cmp.Or(err, request.ErrOpaque)
	}
	p.queue = append(p.queue, call{Pending: p.asker.Ask("login"), command: login, segment: s.Segment})
	return s.Repeat(p.readRequest)
}

func (p *parser) readRequest(s *request.Stream) error {
	began := s.Segment
	k, err := readPacket(s, request.MaxHead)
	p.isAlone = began > p.lastSegment && began == s.Segment
	p.lastSegment = s.Segment
	if err != nil || k.sequence != 0 { // a part of the login
		return err
	}
	c := call{command: k.kind(), packet: k, segment: s.Segment}
	switch c.command {
	case query:
		c.Run = p.session.Run(p.readQuery(string(k.head[1:])))
	case prepare:
		c.text = statement.MySQL.Prepare(string(k.head[1:]), k.head)
		c.Run = c.text.Preparation()
		p.prepared[lastPrepared] = c.text
	case execute, executeBulk:
		c.Run = p.session.Run(p.prepared[k.number(1, 4)].OrUnknown())
		c.isSplit = p.hasLongData
		p.hasLongData = false
	case closeStatement:
		delete(p.prepared, k.number(1, 4))
		return nil
	case sendLongData:
		p.hasLongData = true
		return nil
	case quit:
		return nil
	case resetConnection:
		c.Name = "reset"
		p.session.Reset()
		clear(p.prepared)
	default:
		c.Name = map[byte]string{initDB: "USE", ping: "ping", resetStatement: "reset", setOption: "SET", fetch: "fetch"}[c.command]
	}
	if c.Name == "" {
		return request.ErrOpaque
	}
	c.Pending = p.asker.Ask(c.Name, c.Formerly...)
	c.Show(c.Pending, k.head)
	if len(p.queue) > 0 { // only a call that is alone is ever sent again, and a pipeline could fill the memory
		c.packet.head = nil
	}
	p.queue = append(p.queue, c)
	return nil
}

func (p *parser) readQuery(text string) statement.Text {
	text, isPlain := strings.CutPrefix(text, noAttributes)
	if p.abilities&queryAttributes != 0 && !isPlain { // values stand before the statement
		return statement.MySQL.Read(statement.Unknown)
	}
	return statement.MySQL.Read(text)
}
