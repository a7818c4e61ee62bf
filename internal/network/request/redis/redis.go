package redis

import (
	"cmp"
	"regexp"
	"strings"

	"whitewater/internal/network/request"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "redis" }

func (Protocol) IsShared() bool { return false }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	return byCaller && first[0] == '*'
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker}
}

type parser struct {
	asker    request.Asker
	queue    []call
	previous string // the name of the last request
}

type call struct {
	request.Pending
	last         bool // from now on, replies do not match requests
	whileLoading bool // Redis serves it even then
}

func (p *parser) ReadRequests(s *request.Stream) error { return s.Repeat(p.readRequest) }
func (p *parser) ReadReplies(s *request.Stream) error  { return s.Repeat(p.readReply) }

func (p *parser) readRequest(s *request.Stream) error {
	list, err := readItem(s, 0)
	if err != nil || list.kind != '*' {
		return cmp.Or(err, request.ErrOpaque)
	}
	var words [2]string
	var values []byte
	for i := range list.size {
		keep := request.MaxScanned - len(values)
		if i < len(words) {
			keep = request.MaxHead
		}
		word, err := readItem(s, keep)
		if err != nil || word.kind != '$' {
			return cmp.Or(err, request.ErrOpaque)
		} else if i < len(words) {
			words[i] = word.text
		}
		if i > 1 || i == 1 && !strings.HasPrefix(strings.ToUpper(words[0]), "EVAL") { // a script is no value
			values = word.appendTo(values)
		}
	}
	name := nameOf(words[0], words[1])
	if name == "" || name == "CLIENT REPLY" {
		return request.ErrOpaque
	}
	before := p.previous
	if p.previous = name; name == "EXEC" {
		name += " after " + before
	}
	c := call{Pending: p.asker.Ask(name), whileLoading: worksWhileLoading(words[0])}
	switch command, _, _ := strings.Cut(name, " "); command {
	case "AUTH", "HELLO", "ACL", "CONFIG", "MIGRATE", "SENTINEL":
		c.Conceals()
	case "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE", "MONITOR", "SYNC", "PSYNC":
		c.last = true
	}
	c.Carries(values)
	p.queue = append(p.queue, c)
	return nil
}

var errorCode = regexp.MustCompile(`^[A-Z]{2,20}\b`)

func (p *parser) readReply(s *request.Stream) error {
	first, err := readItem(s, request.MaxScanned)
	values := first.appendTo(nil)
	for left := first.inner(); err == nil && left > 0; left-- {
		var next item
		if next, err = readItem(s, request.MaxScanned-len(values)); next.kind == '|' { // attributes come in addition to a value
			left++
		}
		left, values = left+next.inner(), next.appendTo(values)
	}
	if err != nil || first.kind == '|' || first.kind == '>' && (len(p.queue) == 0 || !p.queue[0].last) {
		return err
	} else if len(p.queue) == 0 {
		return request.ErrOpaque
	}
	c := p.queue[0]
	c.Returns(values)
	switch p.queue = p.queue[1:]; {
	case first.kind == '-' || first.kind == '!':
		c.End(request.Error, strings.Clone(errorCode.FindString(first.text)))
	case first.kind == '_' || first.size < 0 || first.kind == '*' && first.size == 0:
		c.End(request.OK, request.Empty)
	default:
		c.End(request.OK, "")
	}
	if c.last {
		return request.ErrOpaque
	}
	return nil
}

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse {
		return request.Refusal{}
	}
	if len(p.queue) == 0 || p.queue[0].Pending != of || p.queue[0].whileLoading {
		return request.Refusal{}
	}
	return request.Refusal{Reply: "-LOADING Redis is loading the dataset in memory\r\n"}
}
