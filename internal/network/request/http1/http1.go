package http1

import (
	"bytes"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/httpname"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "http" }

func (Protocol) IsShared() bool { return false }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return false }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	if line, _, isWhole := bytes.Cut(first, []byte("\n")); isWhole {
		return byCaller && requestLine.Match(line)
	}
	return byCaller && partOfLine.Match(first)
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker}
}

var (
	requestLine = regexp.MustCompile(`^[A-Z]{1,10} (?:/|\*|https?://)\S* HTTP/1\.[01]\r?$`)
	partOfLine  = regexp.MustCompile(`^[A-Z]{1,10}(?: (?:(?:/|http)\S*(?: (?:H|HT|HTT|HTTP|HTTP/[1.0]*\r?)?)?)?)?$`)
	methodForm  = regexp.MustCompile(`^[A-Z]{1,10}$`)
)

type parser struct {
	asker request.Asker
	queue []call
}

// call is a request without a reply.
type call struct {
	request.Pending
	method string
}

func (p *parser) ReadRequests(s *request.Stream) error { return s.Repeat(p.readRequest) }
func (p *parser) ReadReplies(s *request.Stream) error  { return s.Repeat(p.readReply) }

func (p *parser) readRequest(s *request.Stream) error {
	lift := s.Limit()
	r, err := http.ReadRequest(s.Reader)
	lift()
	if err != nil {
		return err
	}
	if !methodForm.MatchString(r.Method) {
		return request.ErrOpaque
	}
	target := r.URL.EscapedPath() + "?" + r.URL.RawQuery
	c := httpname.Ask(p.asker, httpname.Head{Method: r.Method, Target: target, ContentType: r.Header.Get("Content-Type"), Size: r.ContentLength})
	c.Targets(r.URL.RequestURI(), request.HasIdempotencyKey(r.Header))
	c.Keeps(r)
	p.queue = append(p.queue, call{Pending: c.Pending, method: strings.Clone(r.Method)})
	if c.NeedsBody() {
		return readBody(io.TeeReader(r.Body, c), c.Carries)
	}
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
	c := p.queue[0]
	lift := s.Limit()
	r, err := http.ReadResponse(s.Reader, &http.Request{Method: c.method})
	lift()
	if err != nil {
		return err
	}
	if r.StatusCode == http.StatusSwitchingProtocols {
		c.End(request.OK, strconv.Itoa(r.StatusCode))
		return request.ErrOpaque
	}
	if r.StatusCode < http.StatusOK { // the reply itself follows
		return nil
	}
	if location := r.Header.Get("Location"); location != "" {
		c.Creates(location)
	}
	c.Begin()
	if err := readBody(cuttable(r, s, c.Pending), c.Returns); err != nil {
		return err
	}
	c.End(request.OutcomeOfHTTP(r.StatusCode), strconv.Itoa(r.StatusCode))
	p.queue = p.queue[1:]
	return nil
}

func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	const end = "Content-Length: 0\r\nConnection: close\r\n\r\n"
	if len(p.queue) == 0 || p.queue[0].Pending != of {
		return request.Refusal{}
	}
	switch action {
	case request.Refuse:
		return request.Refusal{Reply: "HTTP/1.1 503 Service Unavailable\r\n" + end}
	case request.Throttle:
		return request.Refusal{Reply: "HTTP/1.1 429 Too Many Requests\r\nRetry-After: 1\r\n" + end}
	default:
		return request.Refusal{}
	}
}
