package route

import (
	"context"
	"net"
)

// Route is a way to the nodes.
type Route interface {
	// DialContext connects to the address on which a node listens.
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
	// Run calls f. A process that its goroutine starts is on the route.
	Run(f func() error) error
	// Rewrite returns the URL that such a process must call in place of a node's.
	Rewrite(url string) string
}

type key struct{}

// With returns a context whose connections take a route.
func With(ctx context.Context, r Route) context.Context { return context.WithValue(ctx, key{}, r) }

// Of returns the route of a context. By default it is the direct one.
func Of(ctx context.Context) Route {
	if r, ok := ctx.Value(key{}).(Route); ok {
		return r
	}
	return &direct{}
}

// Dial connects to a node by the route of the context.
func Dial(ctx context.Context, network, address string) (net.Conn, error) {
	return Of(ctx).DialContext(ctx, network, address)
}

type direct struct{ net.Dialer }

func (*direct) Run(f func() error) error  { return f() }
func (*direct) Rewrite(url string) string { return url }
