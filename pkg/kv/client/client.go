package client

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// Options configure a Client.
type Options struct {
	Addresses []string     // host:port of some nodes' client ports; these nodes tell the Client where the leader is
	Token     bearer.Token // the token that the nodes require; "": none
	TLS       *tls.Config  // nil: no TLS
	// RetryAfter is how long a call that can be repeated waits for a node before it tries the next. These calls are reads, and writes of a
	// Session. All callers leave a node that has sent nothing for this time, or sooner if another node leads. 0: 2 s.
	RetryAfter time.Duration
}

// Client calls the nodes of one cluster.
type Client struct {
	Writer
	options Options
	dial    func(ctx context.Context, address string) (net.Conn, error) // connects to a node
	search  func(ctx context.Context, silent *node)                     // looks for a leader elsewhere

	mu     sync.Mutex // guards the fields below
	nodes  map[string]*node
	target string // the address to call: the leader's, as far as is known
	next   int    // index in options.Addresses; moveOn advances it when it knows no leader
	closed bool
}

// New returns a Client. It connects on the first call.
func New(options Options) (*Client, error) {
	if len(options.Addresses) == 0 {
		return nil, errors.New("client: Options.Addresses is empty: name at least one node")
	}
	for _, address := range options.Addresses {
		if _, _, err := net.SplitHostPort(address); err != nil {
			return nil, fmt.Errorf("client: address %q: %w", address, err)
		}
	}
	if options.RetryAfter <= 0 {
		options.RetryAfter = 2 * time.Second
	}
	options.Addresses = slices.Clone(options.Addresses)
	c := &Client{options: options, nodes: map[string]*node{}, target: options.Addresses[0]}
	c.Writer, c.dial, c.search = Writer{c.call}, c.dialTCP, c.searchLeader
	return c, nil
}

// Close ends all calls and connections. A write that was sent and has no answer yet fails with ErrOutcomeUnknown.
func (c *Client) Close() error {
	c.mu.Lock()
	c.closed = true
	nodes := c.nodes
	c.nodes = nil
	c.mu.Unlock()
	var errs []error
	for _, node := range nodes {
		errs = append(errs, node.Close())
	}
	return errors.Join(errs...)
}

// Item is the value of a key.
type Item struct {
	Value    []byte
	Revision uint64 // index of the log entry that wrote the value
}

// Get returns the latest value of a key (linearizable), or ErrNotFound.
func (c *Client) Get(ctx context.Context, key string) (Item, error) {
	return c.get(ctx, &api.Args{Key: []byte(key)})
}

// GetStale returns the value that a node has at the moment, or ErrNotFound. It needs no leader, and the value may be old.
func (c *Client) GetStale(ctx context.Context, key string) (Item, error) {
	return c.get(ctx, &api.Args{Key: []byte(key), Stale: true})
}

func (c *Client) get(ctx context.Context, args *api.Args) (Item, error) {
	reply, err := c.call(ctx, "Get", args)
	if err != nil {
		return Item{}, err
	}
	return Item{reply.Value, reply.Revision}, nil
}

// node returns the current target. If detour is not 0, it returns one of the other nodes, chosen by that number.
func (c *Client) node(detour int) (*node, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil, wire.ErrClientClosed
	}
	address := c.target
	if detour > 0 {
		address = c.options.Addresses[c.otherThan(c.target, c.next+detour)]
	}
	n := c.nodes[address]
	if n == nil {
		n = newNode(address, c.dial, c.options.RetryAfter, func() { c.moveOn(address, "") })
		c.nodes[address] = n
		go n.watch(c.search)
	}
	return n, nil
}

// otherThan returns the index i in options.Addresses, which wraps around, or the next index if the address at i is the one to avoid.
func (c *Client) otherThan(avoid string, i int) int {
	all := c.options.Addresses
	if all[i%len(all)] == avoid {
		i++
	}
	return i % len(all)
}

// moveOn changes the target to leader, or to the next address if leader is "". It does nothing if the target is no longer the failed
// node. It affects all callers, so only a fault of the node is a reason for it.
func (c *Client) moveOn(failed, leader string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.target != failed {
		return
	}
	if leader == "" {
		c.next = c.otherThan(failed, c.next+1)
		leader = c.options.Addresses[c.next]
	}
	c.target = leader
}

func (c *Client) dialTCP(ctx context.Context, address string) (net.Conn, error) {
	var dialer interface {
		DialContext(ctx context.Context, network, address string) (net.Conn, error)
	} = new(net.Dialer)
	if c.options.TLS != nil {
		dialer = &tls.Dialer{Config: c.options.TLS}
	}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if err := api.Introduce(conn, c.options.Token); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return conn, nil
}
