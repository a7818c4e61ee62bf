package wire

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/rpc"
	"sync"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// ServerOptions configure a Server.
type ServerOptions struct {
	Limits Limits
	Codes  Codes // codes for the errors that methods return; see Codes.Encode
	// MaxConns limits the open connections. Further ones are closed at once. 0: 1024.
	MaxConns int
	// MaxInflight limits the running requests of one connection. The next request is read when one of them has ended.
	// 0: 1024.
	MaxInflight int
	// FrameTimeout limits the time from a request's first byte to its last; 0: 30 s. Between requests a connection may
	// be idle for any time.
	FrameTimeout time.Duration
	// WriteTimeout limits the time to write one response. If it expires, the connection is closed. 0: 10 s.
	WriteTimeout time.Duration
	// Authenticate, unless nil, is called for each connection before its first request is read. It returns the connection to
	// use, for example after a TLS handshake, and the client's name for Conn.Client. If it fails, the connection is closed, and
	// nothing is logged. It must return soon after ctx has ended.
	Authenticate func(ctx context.Context, conn net.Conn) (secured net.Conn, client string, err error)
	// Other, unless nil, gets the connections whose first byte does not begin a request, for example those of HTTP clients. Other then
	// owns them. Connections whose first byte does not arrive within 5 s are closed.
	Other func(net.Conn)
	// OnClose, unless nil, is called once for each connection when no more requests can arrive over it. Methods may still
	// be running, but no call of Arrived follows. It must not block.
	OnClose func(*Conn)
	// OnArriving, unless nil, is called repeatedly while a request arrives slowly. If it returns true, FrameTimeout counts from the
	// request's latest byte. If it returns false, the next call waits for more bytes. It must not block.
	OnArriving func(Arriving) bool
	// ArrivingInterval is the least time between two calls of OnArriving for one connection; 0: 100 ms.
	ArrivingInterval time.Duration
	// HTTPAddress is where HTTP clients should connect instead. An HTTP request to this server gets a response with that address. If it
	// is "", no response is sent.
	HTTPAddress string
	Logger      *slog.Logger // nil discards
	Metrics     ServerMetrics
}

func (o ServerOptions) withDefaults() ServerOptions {
	o.Limits = o.Limits.WithDefaults()
	o.Metrics = o.Metrics.withDefaults()
	setDefault(&o.MaxConns, 1024)
	setDefault(&o.ArrivingInterval, 100*time.Millisecond)
	setDefault(&o.MaxInflight, 1024)
	setDefault(&o.FrameTimeout, 30*time.Second)
	setDefault(&o.WriteTimeout, 10*time.Second)
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// Server serves methods with net/rpc's signature. The requests of one connection run concurrently. A panic in a method
// ends the process.
type Server struct {
	options ServerOptions
	handle  *codec.MsgpackHandle
	rpc     *rpc.Server

	reading context.Context // ends with Shutdown or Close
	stop    context.CancelFunc
	ctx     context.Context // ends with Close
	cancel  context.CancelFunc

	serving sync.WaitGroup // one for each connection

	mu        sync.Mutex // guards the fields below
	closing   bool
	listeners map[net.Listener]struct{}
	conns     map[*Conn]struct{}
	warnedTLS time.Time // when a TLS handshake was last logged as a warning
}

// NewServer returns a Server without methods or listeners.
func NewServer(options ServerOptions) *Server {
	s := &Server{
		options: options.withDefaults(), rpc: rpc.NewServer(),
		listeners: make(map[net.Listener]struct{}), conns: make(map[*Conn]struct{}),
	}
	s.handle = newHandle(s.options.Limits)
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.reading, s.stop = context.WithCancel(s.ctx)
	return s
}

// Register serves those exported methods of rcvr that have the form
//
//	func (r *R) Method(args *A, reply *B) error
//
// as "name.Method". A and B must be exported or built-in types. Every request gets new values of both. Register may be
// called while the Server serves.
func (s *Server) Register(name string, rcvr any) error {
	if err := s.rpc.RegisterName(name, rcvr); err != nil {
		return fmt.Errorf("register %s: %w", name, err)
	}
	return nil
}

// Serve accepts connections from ln. After Shutdown or Close it returns ErrServerClosed. If something else closes ln, it returns that
// error. It retries after other errors. Serve closes ln before it returns.
func (s *Server) Serve(ln net.Listener) error {
	defer ln.Close()
	if !s.addListener(ln) {
		return ErrServerClosed
	}
	defer s.removeListener(ln)
	var pause time.Duration
	for {
		conn, err := ln.Accept()
		if err == nil {
			pause = 0
			s.serveConn(conn)
			continue
		}
		if s.reading.Err() != nil {
			return ErrServerClosed
		}
		if errors.Is(err, net.ErrClosed) {
			return fmt.Errorf("accept: %w", err)
		}
		// The error may be temporary, for example when no file descriptors are left. Open connections continue.
		pause = min(max(2*pause, 5*time.Millisecond), time.Second)
		s.options.Logger.Warn("accept failed", "err", err, "retry_in", pause)
		select {
		case <-time.After(pause):
		case <-s.reading.Done():
		}
	}
}

func (s *Server) addListener(ln net.Listener) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing {
		s.listeners[ln] = struct{}{}
	}
	return !s.closing
}

func (s *Server) removeListener(ln net.Listener) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.listeners, ln)
}

func (s *Server) serveConn(netConn net.Conn) {
	conn := &Conn{socket: netConn, conn: netConn, done: make(chan struct{})}
	s.mu.Lock()
	full := len(s.conns) >= s.options.MaxConns
	refuse := full || s.closing
	if !refuse {
		s.conns[conn] = struct{}{}
		s.serving.Add(1)
	}
	s.mu.Unlock()
	if full {
		s.options.Logger.Warn("connection refused: too many are open", "peer", netConn.RemoteAddr().String(), "limit", s.options.MaxConns)
	}
	if refuse {
		_ = netConn.Close() // nothing was written
		return
	}
	go func() {
		defer s.serving.Done()
		if s.passOn(conn) {
			s.serveRequests(conn)
		}
		s.mu.Lock()
		delete(s.conns, conn)
		s.mu.Unlock()
	}()
}

// serveRequests returns when the connection has ended.
func (s *Server) serveRequests(conn *Conn) {
	watch := &arrivalWatch{Conn: conn.conn}
	if s.options.OnArriving != nil {
		conn.conn = watch
	}
	if s.authenticate(conn) {
		watch.codec = newServerCodec(s, conn)
		s.rpc.ServeCodec(watch.codec)
	}
}

// authenticate returns false if the client is not allowed to call. Then the connection is closed.
func (s *Server) authenticate(conn *Conn) bool {
	if s.options.Authenticate == nil {
		return true
	}
	secured, client, err := s.options.Authenticate(s.ctx, conn.conn)
	if err != nil {
		s.options.Logger.Debug("connection refused", "peer", conn.RemoteAddr().String(), "err", err)
		conn.close(err)
		return false
	}
	conn.conn, conn.client = secured, client
	return true
}

// tlsWarningDue returns true at most once a minute. A peer that uses TLS by mistake dials again ten times a second.
func (s *Server) tlsWarningDue() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	due := time.Since(s.warnedTLS) >= time.Minute
	if due {
		s.warnedTLS = time.Now()
	}
	return due
}

// Shutdown closes all listeners and reads no more requests. It returns when the running methods have ended and their responses
// are sent, or when ctx has ended. Then call Close.
func (s *Server) Shutdown(ctx context.Context) error {
	s.mu.Lock()
	s.stopLocked()
	s.mu.Unlock()
	ended := make(chan struct{})
	go func() { s.serving.Wait(); close(ended) }()
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Close closes all listeners and connections at once. It does not wait for running methods; their responses are lost.
// It returns nil.
func (s *Server) Close() error {
	s.mu.Lock()
	s.stopLocked()
	s.cancel()
	conns := maps.Clone(s.conns)
	s.mu.Unlock()
	for conn := range conns {
		conn.close(ErrServerClosed)
	}
	return nil
}

// stopLocked ends accepting and reading.
func (s *Server) stopLocked() {
	s.closing = true
	s.stop()
	for ln := range s.listeners {
		_ = ln.Close() // Serve returns ErrServerClosed
	}
}
