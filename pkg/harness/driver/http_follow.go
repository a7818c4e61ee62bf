package driver

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"whitewater/internal/web"
	"whitewater/pkg/harness/load"
)

// follow is like exchange, but follows redirects that stay at the node and prove that the request was not executed. "next" is the URL of
// the node that the last response redirects to; "": none.
func (c *httpConn) follow(ctx context.Context, node load.Node, r request) (a answer, next string, sent bool, err error) {
	base, err := url.Parse(node.URL)
	if err != nil {
		return a, "", false, err
	}
	address := strings.TrimSuffix(node.URL, "/") + r.path
	for range web.MaxRedirects + 1 {
		if a, sent, err = exchange(ctx, c.http, address, r); err != nil || a.location == nil {
			return a, "", sent, err
		}
		if !web.SameOrigin(a.location, base) {
			other := *base // the URLs of nodes differ in the address, and may have a path in common
			other.Scheme, other.Host = a.location.Scheme, a.location.Host
			return a, other.String(), true, nil
		}
		if a.location.User = base.User; !a.turnsAway(r) || a.location.String() == address {
			break
		}
		if address = a.location.String(); a.status == http.StatusSeeOther {
			r.method, r.body = http.MethodGet, ""
		}
	}
	return a, "", true, nil
}

// turnsAway reports whether a response is a redirect after which a request has no effect. Servers also send 301, 302 and 303 after a
// write, to show its result.
func (a answer) turnsAway(r request) bool {
	return a.status == http.StatusTemporaryRedirect || a.status == http.StatusPermanentRedirect ||
		!r.write && slices.Contains([]int{http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther}, a.status)
}

// confirmEnd returns an error if a response without a length may be incomplete. It is complete if the node has lived on, which any
// response to a further read shows.
func (c *httpConn) confirmEnd(ctx context.Context, node load.Node, key string) error {
	r := c.requests[string(load.Get)].fill(requestValues(node, load.Operation{Key: key}), false)
	if a, _, _, _ := c.follow(ctx, node, r); a.status == 0 {
		return errors.New("the response has no Content-Length, and the node has stopped answering, so it may be incomplete")
	}
	return nil
}
