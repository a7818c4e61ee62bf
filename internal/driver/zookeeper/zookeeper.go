package zookeeper

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"

	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "zookeeper",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return zooKeeper{reads: cmp.Or(s.Reads, driver.ReadsAfterWrite), tls: o.TLS}, nil
		},
	}
}

type zooKeeper struct {
	reads string
	tls   *tls.Config
}

// dial connects to a node, with TLS if the driver has that.
func (d zooKeeper) dial(ctx context.Context, address string) (net.Conn, error) {
	socket, err := route.Dial(ctx, "tcp", address)
	if err != nil || d.tls == nil {
		return socket, err
	}
	config := d.tls.Clone()
	if config.ServerName == "" {
		config.ServerName, _, _ = net.SplitHostPort(address) // it has just been dialed
	}
	secure := tls.Client(socket, config)
	if err := secure.HandshakeContext(ctx); err != nil {
		socket.Close()
		return nil, err
	}
	return secure, nil
}

// Kinds implements load.Driver.
func (zooKeeper) Kinds() []load.Kind { return load.Kinds() }

// Connect implements load.Driver.
func (d zooKeeper) Connect() load.Conn {
	return &zooConn{driver: d, open: map[string]*zooSession{}}
}

type zooConn struct {
	driver zooKeeper
	open   map[string]*zooSession // by URL
}

// Close implements load.Conn.
func (c *zooConn) Close() {
	for _, s := range c.open {
		s.end()
	}
	clear(c.open)
}

// Do implements load.Conn.
func (c *zooConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	s := c.open[node.URL]
	if s == nil || s.alive.Err() != nil {
		var err error
		if s, err = c.driver.session(ctx, node.URL); err != nil {
			return driver.ReplyTo(driver.NotApplied(err))
		}
		c.open[node.URL] = s
	}
	if err := s.await(ctx); err != nil {
		return driver.ReplyTo(driver.NotApplied(err))
	}
	defer context.AfterFunc(ctx, s.end)() // the library's calls have no context
	err := zooKV{s.conn, c.driver.reads, "/" + op.Key}.execute(op)
	if err != nil {
		s.end()
	}
	return driver.ReplyTo(err)
}

// zooSession is a session that ends with its first connection. The library would move it to a new one.
type zooSession struct {
	conn    *zk.Conn
	granted chan struct{} // closed when the node has granted the session
	alive   context.Context
	end     context.CancelFunc
}

// await waits until the node has granted the session. If the context ends first, the session is left for the next operation: opening and
// closing one are writes, so clients that ask again and again would keep a slow cluster from ever serving them.
func (s *zooSession) await(ctx context.Context) error {
	select {
	case <-s.granted:
		return nil
	case <-s.alive.Done():
		return errors.New("the node grants no session")
	case <-ctx.Done():
		return fmt.Errorf("wait for a session: %w", ctx.Err())
	}
}

// zooSessionTimeout is what a client asks for. The server grants from 2 to 20 of its ticks.
const zooSessionTimeout = 10 * time.Second

// session asks for a session, and does not wait for it.
func (d zooKeeper) session(ctx context.Context, address string) (*zooSession, error) {
	socket, err := d.dial(ctx, address)
	if err != nil {
		return nil, err
	}
	s := &zooSession{granted: make(chan struct{})}
	s.alive, s.end = context.WithCancel(context.Background())
	context.AfterFunc(s.alive, func() { socket.Close() })
	dialed := false
	dial := func(string, string, time.Duration) (net.Conn, error) {
		if dialed {
			return nil, net.ErrClosed
		}
		dialed = true
		return socket, nil
	}
	overdue := time.AfterFunc(zooSessionTimeout, s.end)
	grant := sync.OnceFunc(func() {
		overdue.Stop()
		close(s.granted)
	})
	s.conn, _, err = zk.Connect([]string{address}, zooSessionTimeout, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)),
		zk.WithEventCallback(func(e zk.Event) {
			switch e.State {
			case zk.StateHasSession:
				grant()
			case zk.StateDisconnected, zk.StateExpired:
				s.end()
			}
		}))
	if err != nil {
		s.end()
		return nil, err
	}
	context.AfterFunc(s.alive, s.conn.Close)
	return s, nil
}

// Ask implements driver.Asker. The text is a four-letter word, such as srvr. The fields are the lines "name: value" of the answer, and "reply"
// has all of it.
func (d zooKeeper) Ask(ctx context.Context, address, text string) (map[string]any, error) {
	if len(text) != 4 {
		return nil, fmt.Errorf("%q: write one of ZooKeeper's four-letter words, such as srvr", text)
	}
	socket, err := d.dial(ctx, address)
	if err != nil {
		return nil, err
	}
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { socket.Close() })()
	if _, err := io.WriteString(socket, text); err != nil {
		return nil, err
	}
	reply, err := io.ReadAll(io.LimitReader(socket, web.MaxBodyBytes))
	switch {
	case err != nil:
		return nil, cmp.Or(ctx.Err(), err)
	case len(reply) == 0:
		return nil, fmt.Errorf("the node does not answer %s", text)
	case strings.Contains(string(reply), "not in the whitelist"):
		return nil, fmt.Errorf("the node does not allow %s: add it to 4lw.commands.whitelist", text)
	}
	return driver.FieldsOfLines(string(reply), ":\t="), nil
}

// Close implements driver.Asker.
func (zooKeeper) Close() {}
