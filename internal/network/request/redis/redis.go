package redis

import (
	"cmp"
	"regexp"
	"strings"

	"whitewater/internal/network/request"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return request.Keyed }

func (Protocol) IsShared() bool { return false }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return false }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	return byCaller && beginning.Match(first)
}

var beginning = regexp.MustCompile(`^\*[1-9]\d{0,6}\r\n(?:\$|$)`)

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker}
}

type parser struct {
	asker     request.Asker
	queue     []call
	previous  name // of the last request
	hasLoaded bool // the caller may know that Redis has loaded its data
}

type call struct {
	request.Pending
	command string
	ifEmpty request.Effect
	last    bool // from now on, replies do not match requests
}

func (p *parser) ReadRequests(s *request.Stream) error { return s.Repeat(p.readRequest) }
func (p *parser) ReadReplies(s *request.Stream) error  { return s.Repeat(p.readReply) }

// readWords reads a request. It returns the first words, and the beginning of the values.
func readWords(s *request.Stream) (w words, values []byte, err error) {
	const longestKey = 256
	list, err := readItem(s, 0)
	if err != nil || list.kind != '*' || list.size < 1 {
		return nil, nil, cmp.Or(err, request.ErrOpaque)
	}
	w = make(words, 0, min(list.size, namingWords))
	for i := range list.size {
		keep := request.MaxScanned - len(values)
		if i < 2 { // a script is named by all of its text
			keep = request.MaxHead
		} else if i < namingWords {
			keep = max(keep, longestKey)
		}
		word, err := readItem(s, keep)
		if err != nil || word.kind != '$' {
			return nil, nil, cmp.Or(err, request.ErrOpaque)
		}
		if i == 0 {
			word.text = strings.ToUpper(word.text)
		}
		if i < namingWords {
			w = append(w, word.text)
		}
		isScript := i == 1 && strings.HasPrefix(w[0], "EVAL")
		if i > 0 && !isScript {
			values = word.appendTo(values)
		}
	}
	return w, values, nil
}

// ask names the end of a transaction after its last command.
func (p *parser) ask(n name) request.Pending {
	before := p.previous
	p.previous = n
	if n.present == "EXEC" {
		n = name{present: "EXEC after " + before.present, former: "EXEC after " + before.former}
	}
	if n.former == n.present {
		return p.asker.Ask(n.present)
	}
	return p.asker.Ask(n.present, n.former)
}

func (p *parser) readRequest(s *request.Stream) error {
	w, values, err := readWords(s)
	if err != nil {
		return err
	}
	n := w.name()
	if !isCommand(w[0]) || n.present == "CLIENT REPLY" {
		return request.ErrOpaque
	}
	c := call{Pending: p.ask(n), command: w[0], ifEmpty: w.effectIfEmpty()}
	switch c.command {
	case "AUTH", "HELLO", "ACL", "CONFIG", "MIGRATE", "SENTINEL":
		c.Conceals()
	case "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE", "MONITOR", "SYNC", "PSYNC":
		c.last = true
	}
	c.Carries(values)
	p.queue = append(p.queue, c)
	return nil
}

func (p *parser) readReply(s *request.Stream) error {
	first, err := readItem(s, request.MaxScanned)
	values := first.appendTo(nil)
	for left := first.inner(); err == nil && left > 0; left-- {
		var next item
		next, err = readItem(s, request.MaxScanned-len(values))
		if next.kind == '|' { // attributes come in addition to a value
			left++
		}
		left, values = left+next.inner(), next.appendTo(values)
	}
	isPush := first.kind == '>' && (len(p.queue) == 0 || !p.queue[0].last)
	if err != nil || first.kind == '|' || isPush {
		return err
	} else if len(p.queue) == 0 {
		return request.ErrOpaque
	}
	c := p.queue[0]
	p.queue = p.queue[1:]
	outcome, status := first.outcome()
	p.hasLoaded = p.hasLoaded || showsLoaded(c.command, status)
	if status == request.Empty {
		c.Has(c.ifEmpty)
	}
	c.Returns(values)
	c.End(outcome, status)
	if c.last {
		return request.ErrOpaque
	}
	return nil
}
