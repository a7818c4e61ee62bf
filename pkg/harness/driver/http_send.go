package driver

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
	"strconv"
	"strings"
	"sync/atomic"

	"whitewater/internal/web"
	"whitewater/pkg/harness/load"
)

// maxBodyBytes bounds the body of a response.
const maxBodyBytes = 16 << 20

// newHTTPClient returns the HTTP client of one client of the load. It follows no redirects.
func newHTTPClient(config *tls.Config) *http.Client {
	transport := web.Transport(config)
	transport.MaxIdleConnsPerHost, transport.MaxConnsPerHost = 2, 8
	return &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// request is an HTTP request to any node.
type request struct {
	method string
	path   string // with the query
	body   string
	header map[string]string
	write  bool // it changes something, whatever its method says
}

// answer is a node's HTTP response.
type answer struct {
	status int
	header http.Header
	body   []byte
	fields answerFields

	location *url.URL // of a redirect; nil: none
	unframed bool     // only the end of the connection has marked the end of the body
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

// send sends one HTTP request to the node at a base URL. The outcome of the reply says what is known of its effect.
func send(ctx context.Context, client *http.Client, base string, r request) (load.Reply, answer) {
	a, sent, err := exchange(ctx, client, base+r.path, r)
	reply := load.Reply{Status: a.status}
	switch {
	case err != nil && !sent:
		reply.Outcome, reply.Err = load.Refused, err.Error()
	case err != nil:
		reply.Outcome, reply.Err = load.Unknown, err.Error()
	default:
		reply.Outcome, reply.Next = classify(a), a.redirect()
		if reply.Outcome != load.OK {
			reply.Err = strings.TrimSpace(a.fields.Error + " " + a.fields.Message)
		}
	}
	return reply, a
}

// exchange returns the response, and whether the request may have reached the node. The bool is false only if no connection was made.
func exchange(ctx context.Context, client *http.Client, url string, r request) (answer, bool, error) {
	var connected atomic.Bool // written by the transport's goroutine
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	req, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), r.method, url, strings.NewReader(r.body))
	if err != nil {
		return answer{}, false, fmt.Errorf("make request: %w", err)
	}
	web.SetHeaders(req, r.header)
	if r.write && looksRepeatable(req) {
		req.Body, req.GetBody = io.NopCloser(strings.NewReader(r.body)), nil // net/http does not repeat a body that it cannot get again
	}
	resp, err := client.Do(req)
	if err != nil {
		return answer{}, connected.Load(), err
	}
	result := answer{status: resp.StatusCode, header: resp.Header, unframed: web.EndsWithConnection(resp)}
	if resp.StatusCode/100 == 3 {
		result.location, _ = resp.Location() // nil if there is none
	}
	result.body, err = web.Read(resp, maxBodyBytes)
	if err != nil {
		return result, true, fmt.Errorf("read response: %w", err)
	}
	if r.method != http.MethodGet || resp.StatusCode != http.StatusOK {
		// If the body is not JSON, only the status counts.
		if json.Unmarshal(result.body, &result.fields) != nil {
			result.fields = answerFields{}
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
// normal results, which the caller detects with isStoreResponse.
func classify(a answer) load.Outcome {
	switch {
	case a.fields.Outcome == "unknown", a.status == http.StatusGatewayTimeout:
		return load.Unknown
	case a.status >= 200 && a.status < 300:
		return load.OK
	case a.fields.Outcome == "none", a.status < 500, a.status == http.StatusServiceUnavailable:
		return load.Refused
	}
	return load.Unknown
}

// revision returns the key's revision from the body, else from the ETag, else 0.
func (a answer) revision() uint64 {
	if a.fields.Revision != 0 {
		return a.fields.Revision
	}
	n, err := strconv.ParseUint(strings.Trim(a.header.Get("ETag"), `"`), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// headerNumber returns the value of a header, 0 if there is none.
func (a answer) headerNumber(name string) uint64 {
	n, err := strconv.ParseUint(a.header.Get(name), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// redirect returns the base URL that a 307 leads to, "" if there is none.
func (a answer) redirect() string {
	if a.status != http.StatusTemporaryRedirect {
		return ""
	}
	to, err := url.Parse(a.header.Get("Location"))
	if err != nil {
		return ""
	}
	return to.Scheme + "://" + to.Host
}
