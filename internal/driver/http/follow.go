package http

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// follow is like web.Exchange, but follows redirects that stay at the node and prove that the request was not executed. "next" is the URL of
// the node that the last response redirects to; "": none.
func (c *httpConn) follow(ctx context.Context, node load.Node, r web.Request) (a web.Answer, next string, sent bool, err error) {
	base, err := url.Parse(node.URL)
	if err != nil {
		return a, "", false, err
	}
	address := strings.TrimSuffix(node.URL, "/") + r.Path
	for range web.MaxRedirects + 1 {
		if a, sent, err = web.Exchange(ctx, c.http, address, r); err != nil || a.Location == nil {
			return a, "", sent, err
		}
		if !web.SameOrigin(a.Location, base) {
			other := *base // the URLs of nodes differ in the address, and may have a path in common
			other.Scheme, other.Host = a.Location.Scheme, a.Location.Host
			return a, other.String(), true, nil
		}
		if a.Location.User = base.User; !turnsAway(a, r) || a.Location.String() == address {
			break
		}
		if address = a.Location.String(); a.Status == http.StatusSeeOther {
			r.Method, r.Body = http.MethodGet, ""
		}
	}
	return a, "", true, nil
}

// turnsAway reports whether a response is a redirect after which a request has no effect. Servers also send 301, 302 and 303 after a
// write, to show its result.
func turnsAway(a web.Answer, r web.Request) bool {
	return a.Status == http.StatusTemporaryRedirect || a.Status == http.StatusPermanentRedirect ||
		!r.Write && slices.Contains([]int{http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther}, a.Status)
}

// confirmEnd returns an error if a response without a length may be incomplete. It is complete if the node has lived on, which any
// response to a further read shows.
func (c *httpConn) confirmEnd(ctx context.Context, node load.Node, key string) error {
	r := c.requests[string(load.Get)].fill(requestValues(node, load.Operation{Key: key}), false)
	if a, _, _, _ := c.follow(ctx, node, r); a.Status == 0 {
		return errors.New("the response has no Content-Length, and the node has stopped answering, so it may be incomplete")
	}
	return nil
}
