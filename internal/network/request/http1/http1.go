package http1

import (
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"

	"whitewater/internal/network/request"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "http" }

func (Protocol) IsShared() bool { return false }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	return byCaller && beginning.Match(first)
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker}
}

var beginning = regexp.MustCompile(`^[A-Z]{1,10}(?: ?$| /| http)`)

type parser struct {
	asker request.Asker
	queue []call
}

type call struct {
	request.Pending
	method string
}

func (p *parser) ReadRequests(s *request.Stream) error { return s.Repeat(p.readRequest) }
func (p *parser) ReadReplies(s *request.Stream) error  { return s.Repeat(p.readReply) }

func (p *parser) readRequest(s *request.Stream) error {
	lift := s.Limit()
	r, err := http.ReadRequest(s.Reader)
	if lift(); err != nil {
		return err
	} else if !beginning.MatchString(r.Method) {
		return request.ErrOpaque
	}
	c := call{p.asker.Ask(request.OfHTTP(r.Method, r.URL.EscapedPath())), strings.Clone(r.Method)}
	p.queue = append(p.queue, c)
	c.Targets(r.URL.RequestURI(), request.HasIdempotencyKey(r.Header))
	c.Keeps(r)
	return readBody(r.Body, c.Carries)
}

// readBody shows the beginning of a body, and skips the rest.
func readBody(body io.Reader, show func([]byte)) error {
	if body == http.NoBody {
		return nil
	}
	head, err := io.ReadAll(io.LimitReader(body, request.MaxScanned))
	if show(head); err == nil {
		_, err = io.Copy(io.Discard, body)
	}
	return err
}

func (p *parser) readReply(s *request.Stream) error {
	if len(p.queue) == 0 {
		return request.ErrOpaque
	}
	c, lift := p.queue[0], s.Limit()
	r, err := http.ReadResponse(s.Reader, &http.Request{Method: c.method})
	switch lift(); {
	case err != nil:
		return err
	case r.StatusCode == http.StatusSwitchingProtocols:
		c.End(request.OK, strconv.Itoa(r.StatusCode))
		return request.ErrOpaque
	case r.StatusCode < http.StatusOK: // the reply itself follows
		return nil
	}
	if r.StatusCode == http.StatusCreated {
		c.Creates(r.Header.Get("Location"))
	}
	c.Begin()
	if err := readBody(r.Body, c.Returns); err != nil {
		return err
	}
	c.End(request.OutcomeOfHTTP(r.StatusCode), strconv.Itoa(r.StatusCode))
	p.queue = p.queue[1:]
	return nil
}

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse {
		return request.Refusal{}
	}
	if len(p.queue) == 0 || p.queue[0].Pending != of {
		return request.Refusal{}
	}
	return request.Refusal{Reply: "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"}
}
