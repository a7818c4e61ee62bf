package web

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"

	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// MaxBodyBytes bounds the body of a response.
const MaxBodyBytes = 16 << 20

// NewClient returns the HTTP client of one client of the load. It follows no redirects.
func NewClient(config *tls.Config) *http.Client {
	transport := Transport(config)
	transport.MaxIdleConnsPerHost, transport.MaxConnsPerHost, transport.DialContext = 2, 8, route.Dial
	return &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// Request is an HTTP request to any node.
type Request struct {
	Method string
	Path   string // with the query
	Body   string
	Header map[string]string
	Write  bool // it changes something, whatever its method says
}

// Answer is a node's HTTP response.
type Answer struct {
	Status int
	Header http.Header
	Body   []byte
	Fields answerFields

	Location *url.URL // of a redirect; nil: none
	Unframed bool     // only the end of the connection has marked the end of the body
}

// answerFields are the fields of raftnode's JSON bodies, of successes and of errors.
type answerFields struct {
	Index    uint64          `json:"index"`
	Term     uint64          `json:"term"`
	Revision uint64          `json:"revision"`
	Session  json.RawMessage `json:"session"` // a string or a number
	Error    string          `json:"error"`
	Message  string          `json:"message"`
	Outcome  string          `json:"outcome"`
}

// Send sends one HTTP request to the node at a base URL. The outcome of the reply says what is known of its effect.
func Send(ctx context.Context, client *http.Client, base string, r Request) (load.Reply, Answer) {
	a, sent, err := Exchange(ctx, client, base+r.Path, r)
	reply := load.Reply{Status: a.Status}
	switch {
	case err != nil && !sent:
		reply.Outcome, reply.Err = load.Refused, err.Error()
	case err != nil:
		reply.Outcome, reply.Err = load.Unknown, err.Error()
	default:
		reply.Outcome, reply.Next = classify(a), a.redirect()
		if reply.Outcome != load.OK {
			reply.Err = strings.TrimSpace(a.Fields.Error + " " + a.Fields.Message)
		}
	}
	return reply, a
}

// Exchange returns the response, and whether the request may have reached the node. The bool is false only if no connection was made.
func Exchange(ctx context.Context, client *http.Client, url string, r Request) (Answer, bool, error) {
	var connected atomic.Bool // written by the transport's goroutine
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	req, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), r.Method, url, strings.NewReader(r.Body))
	if err != nil {
		return Answer{}, false, fmt.Errorf("make request: %w", err)
	}
	SetHeaders(req, r.Header)
	if r.Write && looksRepeatable(req) {
		req.Body, req.GetBody = io.NopCloser(strings.NewReader(r.Body)), nil // net/http does not repeat a body that it cannot get again
	}
	resp, err := client.Do(req)
	if err != nil {
		return Answer{}, connected.Load(), err
	}
	result := Answer{Status: resp.StatusCode, Header: resp.Header, Unframed: EndsWithConnection(resp)}
	if resp.StatusCode/100 == 3 {
		result.Location, _ = resp.Location() // nil if there is none
	}
	result.Body, err = Read(resp, MaxBodyBytes)
	if err != nil {
		return result, true, fmt.Errorf("read response: %w", err)
	}
	if r.Method != http.MethodGet || resp.StatusCode != http.StatusOK {
		// If the body is not JSON, only the status counts.
		if json.Unmarshal(result.Body, &result.Fields) != nil {
			result.Fields = answerFields{}
		}
	}
	return result, true, nil
}

// looksRepeatable reports whether net/http would send a request again, without telling, if its connection closes before the response.
func looksRepeatable(r *http.Request) bool {
	return slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodTrace}, r.Method) ||
		r.Header["Idempotency-Key"] != nil || r.Header["X-Idempotency-Key"] != nil
}

// classify returns the outcome of an attempt that was answered. Status 404 and 412 count as refused here. For some operations they are
// normal results, which the caller must detect.
func classify(a Answer) load.Outcome {
	switch {
	case a.Fields.Outcome == "unknown", a.Status == http.StatusGatewayTimeout:
		return load.Unknown
	case a.Status >= 200 && a.Status < 300:
		return load.OK
	case a.Fields.Outcome == "none", a.Status < 500, a.Status == http.StatusServiceUnavailable:
		return load.Refused
	}
	return load.Unknown
}

// redirect returns the base URL that a 307 leads to, "" if there is none.
func (a Answer) redirect() string {
	if a.Status != http.StatusTemporaryRedirect {
		return ""
	}
	to, err := url.Parse(a.Header.Get("Location"))
	if err != nil {
		return ""
	}
	return to.Scheme + "://" + to.Host
}
