package wire

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/rpc"
	"sync"
	"time"
)

// abandonedText is the error in the artificial response to an abandoned call.
const abandonedText = "abandoned"

// clientCodec implements rpc.ClientCodec for one connection.
//
// net/rpc cannot cancel a call: it keeps the call until the response arrives. So the codec gives net/rpc an artificial
// error response for each abandoned call. net/rpc ignores the real response if it arrives later.
type clientCodec struct {
	conn   net.Conn
	client *Client
	out    *bufio.Writer // buffers requests; only the goroutine of clientConn.run uses it
	unsent []*Call       // calls whose requests are not completely flushed from out
	reader *frameReader
	dec    decoder
	body   []byte        // body of the response whose header was read last; nil for an artificial response
	done   chan struct{} // closed when net/rpc stops reading
	late   lateCalls

	mu        sync.Mutex // guards the fields below
	abandoned []uint64   // ids of abandoned calls that still need their artificial response
	cause     error      // why the connection ended
	received  bool       // at least one response has arrived
}

func newClientCodec(conn net.Conn, c *Client) *clientCodec {
	return &clientCodec{
		conn: conn, client: c, dec: newDecoder(c.handle), done: make(chan struct{}),
		out:    bufio.NewWriterSize(timedWriter{conn, c.options.WriteTimeout}, keptBuffer),
		reader: newFrameReader(conn, c.options.Limits, c.options.FrameTimeout, c.options.Metrics.Received),
	}
}

// WriteRequest implements rpc.ClientCodec. body is a *Call whose arguments are already encoded. flush sends the request.
func (c *clientCodec) WriteRequest(r *rpc.Request, body any) error {
	call := body.(*Call)
	defer call.releaseEncoder()
	if r.Seq > c.client.lastID { // the next call dials again
		err := errors.New("no request ids are left on this connection")
		c.end(err)
		return err
	}
	if !call.begin(c, r.Seq) {
		return call.ctx.Err()
	}
	var head [headRoom]byte
	frame := call.encoder.frame(appendRequestHead(head[:0], uint32(r.Seq), r.ServiceMethod))
	if _, err := c.out.Write(frame); err != nil {
		return c.writeFailed(err)
	}
	c.client.options.Metrics.Sent(len(frame))
	if call.sent != nil {
		c.unsent = append(c.unsent, call)
	}
	return nil
}

// flush sends the buffered requests. On an error it closes the connection, which fails all calls in flight.
func (c *clientCodec) flush() {
	if err := c.out.Flush(); err != nil {
		_ = c.writeFailed(err)
		return
	}
	for _, call := range c.unsent {
		call.sent()
	}
	clear(c.unsent)
	c.unsent = c.unsent[:0]
}

func (c *clientCodec) writeFailed(err error) error {
	err = fmt.Errorf("write request: %w", err)
	c.end(err)
	return err
}

// ReadResponseHeader implements rpc.ClientCodec.
func (c *clientCodec) ReadResponseHeader(r *rpc.Response) error {
	for {
		c.body = nil
		if id, ok := c.nextAbandoned(); ok {
			r.Seq, r.Error = id, abandonedText
			return nil
		}
		f, err := c.reader.next()
		if err == nil && f.Kind != Response {
			err = malformed(1, fmt.Sprintf("received a %s instead of a response", f.Kind))
		}
		switch {
		case errors.Is(err, errInterrupted):
			c.reader.resume()
		case err != nil:
			c.end(err)
			close(c.done)
			return io.ErrUnexpectedEOF
		default:
			c.setHeader(r, f)
			return nil
		}
	}
}

func (c *clientCodec) setHeader(r *rpc.Response, f Frame) {
	c.mu.Lock()
	c.received = true
	c.mu.Unlock()
	r.Seq, c.body = uint64(f.ID), f.Body
	if call, abandoned := c.late.take(r.Seq); abandoned {
		c.client.options.Metrics.Late(call.method, time.Since(call.started))
	}
	if !f.Failed() {
		return
	}
	text, ok := String(f.Err)
	if !ok {
		text = fmt.Sprintf("the error is not a string; its first byte is 0x%02x", f.Err[0])
	}
	// net/rpc treats an empty text as success. The decoded error always has a code, so its text is never empty.
	r.Error = c.client.options.Codes.decode(text).Error()
}

// ReadResponseBody implements rpc.ClientCodec. body is nil or a *Call.
func (c *clientCodec) ReadResponseBody(body any) error {
	call, ok := body.(*Call)
	if !ok || call.reply == nil {
		return nil
	}
	if err := c.dec.decode(c.body, call.reply); err != nil {
		call.badReply = err
		c.end(err)
		close(c.done) // net/rpc stops reading after this error
		return err
	}
	return nil
}

// Close implements rpc.ClientCodec.
func (c *clientCodec) Close() error {
	c.end(ErrClientClosed)
	return nil
}

// end closes the connection. The first cause is kept.
func (c *clientCodec) end(cause error) {
	c.mu.Lock()
	if c.cause == nil {
		c.cause = cause
	}
	c.mu.Unlock()
	_ = c.conn.Close() // it fails only if the connection is closed already
}

// ended returns why the connection ended, and whether it had received a response.
func (c *clientCodec) ended() (cause error, received bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cause, c.received
}

// abandon makes net/rpc receive an artificial response for request id.
func (c *clientCodec) abandon(id uint64) {
	c.mu.Lock()
	c.abandoned = append(c.abandoned, id)
	c.mu.Unlock()
	c.reader.interrupt()
}

func (c *clientCodec) nextAbandoned() (id uint64, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.abandoned) == 0 {
		return 0, false
	}
	last := len(c.abandoned) - 1
	id = c.abandoned[last]
	c.abandoned = c.abandoned[:last]
	if last == 0 {
		c.abandoned = nil // free the memory
	}
	return id, true
}
