package httpclient

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"whitewater/pkg/bearer"
)

const (
	dialTimeout  = 2 * time.Second
	maxWait      = 2 * time.Minute // for a response from a node that answers probes; a node gives up on a request before that
	maxRedirects = 5
	pause        = 100 * time.Millisecond // before a request is repeated
)

// Client sends requests to one cluster. Its methods may be called concurrently.
type Client struct {
	// Patience is how long a request is repeated while the cluster has no leader or its disk is full. It begins after each node was tried
	// once. New sets it to 5 s.
	Patience time.Duration
	// Silence is how long a node may take to answer a probe before it counts as frozen. It must be positive. New sets it to 2 s.
	Silence time.Duration

	urls  []string
	token bearer.Token
	http  *http.Client
}

// New returns a client for the nodes at these URLs, which must have no path. "trust" is the TLS configuration for https. If it is nil, the
// client uses the system's certificate authorities.
func New(urls []string, token bearer.Token, trust *tls.Config) *Client {
	return &Client{
		Patience: 5 * time.Second, Silence: 2 * time.Second, urls: urls, token: token,
		http: &http.Client{
			Transport: &http.Transport{
				DialContext:           (&net.Dialer{Timeout: dialTimeout}).DialContext,
				TLSClientConfig:       trust,
				ResponseHeaderTimeout: maxWait,
			},
			// Client.follow handles redirects, because net/http would not send the token to another host.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
}

// Request is an HTTP request to any node.
type Request struct {
	Method string
	Path   string // with the query
	Body   []byte
	Header http.Header
}

// KeyPath returns the path of a key, which may have any bytes.
func KeyPath(key string) string { return "/v1/kv/" + url.PathEscape(key) }

// Do sends a request and returns the response of the node that carried it out. The caller must close its body. If a node refuses the
// request, the error is an *Error. Any error wraps ErrUnknown if the request may have taken effect.
func (c *Client) Do(ctx context.Context, r Request) (*http.Response, error) {
	if len(c.urls) == 0 {
		return nil, errors.New("the client has no URLs: name at least one node")
	}
	var deadline time.Time
	for {
		response, err := c.toAny(ctx, r)
		if again, ok := errors.AsType[*repeatable](err); ok {
			err = again.error
			if deadline.IsZero() {
				deadline = time.Now().Add(c.Patience)
			}
			if time.Now().Before(deadline) {
				select {
				case <-time.After(pause):
					continue
				case <-ctx.Done():
				}
			}
		}
		return response, err
	}
}

// repeatable wraps an error after which a retry is safe and may succeed: the request had no effect.
type repeatable struct{ error }

// toAny tries the nodes in order. It goes on after an answer such as "no leader", because that node may be cut off from the others.
func (c *Client) toAny(ctx context.Context, r Request) (*http.Response, error) {
	var unreachable, refused error
	for _, base := range c.urls {
		response, err := c.follow(ctx, base, r)
		again, isAgain := errors.AsType[*repeatable](err)
		switch {
		case isAgain:
			refused = again
		case Unreachable(err) && errors.Is(err, ErrSilent): // it may be only slow
			refused = cmp.Or[error](refused, &repeatable{err})
		case Unreachable(err):
			unreachable = cmp.Or(unreachable, err)
		default:
			return response, err
		}
	}
	return nil, cmp.Or(refused, unreachable)
}

// follow sends a request to a node, and then follows redirects to the leader.
func (c *Client) follow(ctx context.Context, base string, r Request) (*http.Response, error) {
	at := strings.TrimSuffix(base, "/") + r.Path
	for redirects := 0; ; redirects++ {
		response, err := c.send(ctx, at, r)
		switch {
		case Unreachable(err) && redirects > 0: // the others have not noticed yet that this leader is gone
			return nil, &repeatable{err}
		case err != nil:
			return nil, err
		case response.StatusCode != http.StatusTemporaryRedirect:
			return accept(response)
		}
		_ = response.Body.Close() // the address in the header is enough
		to := response.Header.Get("Location")
		switch {
		case strings.HasPrefix(at, "https:") && !strings.HasPrefix(to, "https:"):
			return nil, fmt.Errorf("%s names a leader without TLS, %s: use the same TLS settings on all nodes", base, to)
		case redirects == maxRedirects:
			return nil, &repeatable{fmt.Errorf("the nodes do not agree who leads: the last one named %s", to)}
		}
		at = to
	}
}

// send makes one attempt. Only a GET can be repeated after it was sent, so any other request goes only to a node that has just answered.
func (c *Client) send(ctx context.Context, at string, r Request) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, r.Method, at, bytes.NewReader(r.Body))
	if err != nil {
		return nil, err
	}
	for name, values := range r.Header {
		request.Header[name] = values
	}
	c.token.Authorize(request)
	if r.Method == http.MethodGet {
		return c.watched(request)
	}
	if err := c.probe(ctx, request.URL); err != nil {
		return nil, err
	}
	var connected atomic.Bool // without a connection nothing was sent, as after an ended context or an invalid header
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	response, err := c.watched(request.WithContext(httptrace.WithClientTrace(ctx, trace)))
	if err != nil && connected.Load() && !notConnected(err) {
		err = fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	return response, err
}

// Unreachable reports whether an error of Do means that no node could be reached, or that none answered. Then the request had no effect.
func Unreachable(err error) bool {
	return (notConnected(err) || errors.Is(err, ErrSilent)) && !errors.Is(err, ErrUnknown)
}

func notConnected(err error) bool {
	dial, ok := errors.AsType[*net.OpError](err)
	return ok && dial.Op == "dial"
}
