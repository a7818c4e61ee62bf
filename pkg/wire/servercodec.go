package wire

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/rpc"
	"os"
	"sync"
	"time"
)

// serverCodec implements rpc.ServerCodec for one connection. net/rpc calls the Read methods from one goroutine, and
// does not call WriteResponse concurrently. Clients may use an id twice, so net/rpc gets ids that the codec assigns.
type serverCodec struct {
	conn    *Conn
	server  *Server
	reader  *frameReader
	awake   func() bool // cancels the AfterFunc that interrupts reader when Server.reading ends
	dec     decoder
	enc     *encoder
	out     *responseWriter
	slots   chan struct{} // one element for each running request
	body    []byte        // body of the request whose header was read last
	seq     uint64        // id of that request, as net/rpc sees it
	arrived uint64        // number of calls of Arrived
	bad     error         // why the last arguments could not be decoded; no more requests are read

	mu       sync.Mutex // guards requests
	requests map[uint64]runningRequest
}

// runningRequest is a request without a response.
type runningRequest struct {
	id        uint32 // as received
	method    string
	started   time.Time
	rejection *Error // why no method was called; nil if one was
}

func newServerCodec(s *Server, conn *Conn) *serverCodec {
	c := &serverCodec{
		conn: conn, server: s, reader: newFrameReader(conn.conn, s.options.Limits, s.options.FrameTimeout, func(int) {}),
		dec: newDecoder(s.handle), enc: newEncoder(s.handle, s.options.Limits),
		slots: make(chan struct{}, s.options.MaxInflight), requests: make(map[uint64]runningRequest),
	}
	c.awake = context.AfterFunc(s.reading, c.reader.interrupt)
	c.out = &responseWriter{conn: conn, out: timedWriter{conn.conn, s.options.WriteTimeout}, answered: c.answered}
	return c
}

// ReadRequestHeader implements rpc.ServerCodec. It returns io.EOF for every error. net/rpc then waits for
// the running methods and closes the connection.
func (c *serverCodec) ReadRequestHeader(r *rpc.Request) error {
	if err := c.readHeader(r); err != nil {
		c.readingEnded(err)
		return io.EOF
	}
	return nil
}

func (c *serverCodec) readHeader(r *rpc.Request) error {
	if c.bad != nil {
		return c.bad
	}
	c.slots <- struct{}{}
	if c.server.reading.Err() != nil { // ignore requests that are buffered already
		return ErrServerClosed
	}
	f, err := c.reader.next()
	if errors.Is(err, errInterrupted) {
		return ErrServerClosed
	}
	if err == nil && f.Kind != Request {
		err = malformed(1, fmt.Sprintf("received a %s instead of a request", f.Kind))
	}
	if err != nil {
		return err
	}
	c.seq++
	c.body = f.Body
	r.Seq, r.ServiceMethod = c.seq, f.Method
	c.setRequest(c.seq, runningRequest{id: f.ID, method: f.Method, started: time.Now()})
	return nil
}

// ReadRequestBody implements rpc.ServerCodec. body is nil if the method is not registered.
func (c *serverCodec) ReadRequestBody(body any) error {
	request := c.request(c.seq)
	if body == nil {
		request.rejection = &Error{Code: codeUnknownMethod, Text: fmt.Sprintf("there is no method %q", request.method)}
		request.method = "unknown"
		c.setRequest(c.seq, request)
	}
	c.server.options.Metrics.Begun(request.method)
	if body == nil {
		return nil
	}
	if err := c.dec.decode(c.body, body); err != nil {
		c.bad = fmt.Errorf("arguments of %s: %w", request.method, err)
		request.rejection = &Error{Code: codeMalformed, Text: c.bad.Error()}
		c.setRequest(c.seq, request)
		return err
	}
	if a, ok := body.(Arriver); ok {
		c.arrived++
		a.Arrived(c.conn, c.arrived)
	}
	return nil
}

// WriteResponse implements rpc.ServerCodec. It may return before the response is written.
func (c *serverCodec) WriteResponse(r *rpc.Response, body any) error {
	request, others := c.take(r.Seq)
	frame, code := c.response(request, r.Error, body)
	c.out.send(frame, answer{request.method, code, request.started}, others)
	if cap(c.enc.buf) > keptBuffer {
		c.enc.buf = make([]byte, firstBuffer)
	}
	return nil
}

func (c *serverCodec) answered(a answer) {
	c.server.options.Metrics.Answered(a.method, a.code, time.Since(a.started))
	<-c.slots
}

// response returns the frame, and the code for ServerMetrics.Answered. A reply that cannot be encoded, or exceeds the
// limits, becomes an error response.
func (c *serverCodec) response(request runningRequest, text string, body any) (frame []byte, code string) {
	code = codeError
	if request.rejection != nil {
		text = request.rejection.Error()
		if request.rejection.Code == codeMalformed {
			code = codeMalformed
		}
	}
	if text == "" {
		err := c.enc.encode(body)
		if err == nil {
			var head [headRoom]byte
			return c.enc.frame(append(appendResponseHead(head[:0], request.id), 0xc0)), "ok"
		}
		text = codeUnencodable + ": reply: " + err.Error()
		if errors.Is(err, ErrFrameTooLarge) {
			text, code = codeTooLarge+": reply: "+err.Error(), codeTooLarge
		}
	}
	return AppendErrorResponse(nil, request.id, c.server.options.Codes.normalise(text)), code
}

// Close implements rpc.ServerCodec. net/rpc calls it after the last response.
func (c *serverCodec) Close() error {
	c.awake()
	c.out.wait()
	c.conn.close(io.EOF)
	return nil
}

func (c *serverCodec) request(seq uint64) runningRequest {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.requests[seq]
}

// take removes a request. others is true if other requests are still running.
func (c *serverCodec) take(seq uint64) (request runningRequest, others bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	request = c.requests[seq]
	delete(c.requests, seq)
	return request, len(c.requests) > 0
}

func (c *serverCodec) setRequest(seq uint64, request runningRequest) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests[seq] = request
}

// redirectHTTP sends an HTTP client the correct address. It returns the same text as an error, for the log.
func (c *serverCodec) redirectHTTP() error {
	text := fmt.Sprintf("received HTTP on the RPC port %s; clients connect to %s", c.conn.conn.LocalAddr(), c.server.options.HTTPAddress)
	answer := fmt.Appendf(nil, "HTTP/1.1 421 Misdirected Request\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n%s\n", len(text)+1, text)
	if err := c.conn.conn.SetWriteDeadline(time.Now().Add(c.server.options.WriteTimeout)); err == nil {
		_, _ = c.conn.conn.Write(answer) // if this fails, the client has gone
	}
	return fmt.Errorf("%w: %s", ErrMalformed, text)
}

// readingEnded reports that no more requests can arrive: in the log, to the metrics, by Conn.Done and by OnClose.
func (c *serverCodec) readingEnded(err error) {
	if errors.Is(err, errHTTP) && c.server.options.HTTPAddress != "" {
		err = c.redirectHTTP()
	}
	cause := c.conn.setCause(err)
	level := slog.LevelDebug
	switch {
	case errors.Is(cause, ErrFrameTooLarge):
		c.server.options.Metrics.Rejected(codeTooLarge)
		level = slog.LevelWarn
	case errors.Is(cause, ErrMalformed):
		if c.bad == nil { // bad arguments are counted by Answered
			c.server.options.Metrics.Rejected(codeMalformed)
		}
		if !errors.Is(cause, errTLS) || c.server.tlsWarningDue() {
			level = slog.LevelWarn
		}
	case errors.Is(cause, os.ErrDeadlineExceeded): // the peer did not read a response in time
		level = slog.LevelWarn
	}
	c.server.options.Logger.Log(c.server.ctx, level, "connection closed",
		"peer", c.conn.RemoteAddr().String(), "port", c.conn.conn.LocalAddr().String(), "err", cause)
	close(c.conn.done)
	if c.server.options.OnClose != nil {
		c.server.options.OnClose(c.conn)
	}
}
