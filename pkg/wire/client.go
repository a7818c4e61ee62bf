package wire

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"math/rand/v2"
	"net"
	"net/rpc"
	"sync"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// ClientOptions configure a Client.
type ClientOptions struct {
	Address string // the peer, in the form that Dial expects
	// Dial opens a connection to Address; nil dials TCP. It must return soon after ctx has ended.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// DialTimeout limits one dial; 0: 1 s.
	DialTimeout time.Duration
	// After a failure the Client waits before it dials again, and calls fail at once. The wait after the nth failure in a
	// row is random, at most BackoffMin * 2^(n-1) and at most BackoffMax. A connection that ends before its first
	// response counts as a failure. 0: 20 ms and 500 ms.
	BackoffMin, BackoffMax time.Duration
	// WriteTimeout limits the time to write one request. If it expires, the connection is closed. 0: 10 s.
	WriteTimeout time.Duration
	// FrameTimeout limits the time from a response's first byte to its last; 0: 30 s.
	FrameTimeout time.Duration
	// MaxPending limits the calls in flight; 0: 4096.
	MaxPending int
	Limits     Limits
	Codes      Codes
	Logger     *slog.Logger // nil discards
	Metrics    ClientMetrics
	Rand       *rand.Rand       // for the backoff; nil: seeded at random. The Client never uses it concurrently
	Now        func() time.Time // for the backoff; nil: time.Now
}

func (o ClientOptions) withDefaults() ClientOptions {
	setDefault(&o.DialTimeout, time.Second)
	setDefault(&o.BackoffMin, 20*time.Millisecond)
	setDefault(&o.BackoffMax, 500*time.Millisecond)
	setDefault(&o.WriteTimeout, 10*time.Second)
	setDefault(&o.FrameTimeout, 30*time.Second)
	setDefault(&o.MaxPending, 4096)
	o.Limits = o.Limits.WithDefaults()
	o.Metrics = o.Metrics.withDefaults()
	if o.Dial == nil {
		o.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Rand == nil {
		o.Rand = rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	return o
}

func setDefault[T int | time.Duration](field *T, value T) {
	if *field <= 0 {
		*field = value
	}
}

// Client calls one peer over one connection. It dials when a call needs a connection and there is none.
// Its methods may be called concurrently.
type Client struct {
	options  ClientOptions
	handle   *codec.MsgpackHandle
	encoders sync.Pool // holds *encoder values
	lastID   uint64    // highest request id that a connection may use; ids have 32 bits

	ctx    context.Context // ends with Close
	cancel context.CancelFunc
	wg     sync.WaitGroup // the goroutines of clientConn.run

	mu       sync.Mutex // guards the fields below, all fields of every clientConn, and options.Rand
	closed   bool
	conn     *clientConn // for new calls; nil if there is none
	pending  int         // calls in flight
	failures int         // number of consecutive failures
	retryAt  time.Time   // earliest time of the next dial
	lastErr  error       // cause of the last failure
}

// NewClient returns a Client for the peer at options.Address. It does not dial yet. The caller must call Close.
func NewClient(options ClientOptions) *Client {
	c := &Client{options: options.withDefaults(), lastID: math.MaxUint32}
	c.handle = newHandle(c.options.Limits)
	c.encoders.New = func() any { return newEncoder(c.handle, c.options.Limits) }
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c
}

// Call calls method and decodes the result into reply, a pointer. It returns when the reply has arrived or ctx has ended.
//
// The callback "sent", unless nil, is called once the whole request has been written to a connection. It runs on another goroutine,
// possibly after Call has returned, and must not block. Requests are written in batches, so after a failed write the peer may have received
// the request even though the callback never runs.
//
// The error is an *Error from the peer, ctx.Err(), or one of this package's errors.
func (c *Client) Call(ctx context.Context, method string, args, reply any, sent func()) error {
	return c.Go(ctx, method, args, reply, sent).Wait()
}

// Go starts a call and never blocks. When it returns, args are encoded and may be changed. Requests are sent
// in the order in which Go was called. The caller must call Wait. The parameters are those of Call.
func (c *Client) Go(ctx context.Context, method string, args, reply any, sent func()) *Call {
	call := &Call{client: c, ctx: ctx, method: method, reply: reply, sent: sent, started: time.Now(), done: make(chan *rpc.Call, 1)}
	err := call.encode(args)
	if err == nil {
		err = c.enqueue(call)
	}
	if err != nil {
		call.releaseEncoder()
		call.fail(err)
	}
	return call
}

// Connect starts to dial, unless there is a connection or the Client waits after a failure. It never blocks.
func (c *Client) Connect() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed && c.conn == nil && !c.retryAt.After(c.options.Now()) {
		c.dialLocked()
	}
}

// ExtendWrite starts WriteTimeout again for the request that is being written. Call it when the peer is known to receive data.
func (c *Client) ExtendWrite() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil && c.conn.socket != nil {
		_ = c.conn.socket.SetWriteDeadline(time.Now().Add(c.options.WriteTimeout)) // fails only on a closed connection
	}
}

// Close ends all calls in flight, closes the connection and waits for the Client's goroutines.
func (c *Client) Close() error {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.cancel()
	c.wg.Wait()
	return nil
}

// enqueue gives call to the connection, and starts to dial one if necessary.
func (c *Client) enqueue(call *Call) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return ErrClientClosed
	}
	if c.pending >= c.options.MaxPending {
		return fmt.Errorf("%w: MaxPending is %d", ErrOverloaded, c.options.MaxPending)
	}
	if c.conn == nil {
		if wait := c.retryAt.Sub(c.options.Now()); wait > 0 {
			return unreachable(fmt.Errorf("last dial failed: %w; next dial in %v", c.lastErr, wait))
		}
		c.dialLocked()
	}
	c.pending++
	c.conn.addLocked(call)
	return nil
}

func unreachable(cause error) error { return &UnreachableError{cause} }

// isBusy reports whether several calls are in flight.
func (c *Client) isBusy() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.pending > 1
}

// dequeue removes call from its connection's queue. It returns false if net/rpc has the call already.
func (c *Client) dequeue(call *Call) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return call.conn != nil && call.conn.removeLocked(call)
}

// finish records an ended call in the metrics, and stops counting it as pending.
func (c *Client) finish(call *Call, err error) {
	c.options.Metrics.Called(call.method, resultOf(err), time.Since(call.started))
	c.mu.Lock()
	defer c.mu.Unlock()
	if call.conn != nil {
		c.pending--
	}
}

// resultOf returns the result for ClientMetrics.Called.
func resultOf(err error) string {
	if err == nil {
		return "ok"
	}
	if _, remote := errors.AsType[*Error](err); remote {
		return "remote_error"
	}
	for _, row := range []struct {
		err  error
		name string
	}{
		{ErrUnreachable, "unreachable"},
		{ErrConnectionClosed, "closed"},
		{ErrClientClosed, "closed"},
		{context.DeadlineExceeded, "timeout"},
		{context.Canceled, "canceled"},
		{ErrFrameTooLarge, "too_large"},
		{ErrMalformed, "malformed"},
		{ErrOverloaded, "overloaded"},
	} {
		if errors.Is(err, row.err) {
			return row.name
		}
	}
	return "error"
}
