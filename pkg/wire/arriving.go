package wire

import (
	"bytes"
	"net"
	"sync"
	"time"
)

// slowFrame is how long a request must be incomplete before ServerOptions.OnArriving gets it.
const slowFrame = 20 * time.Millisecond

// Bulky is implemented by arguments that have one large field. That field is sent last, so that ServerOptions.OnArriving can read the
// others. An Appender chooses the order of its fields itself.
type Bulky interface {
	// BulkField returns the name of the large field.
	BulkField() string
}

// moveToEnd makes a field the last one of the map in body.
func moveToEnd(body []byte, name string) {
	value, rest, ok := cutField(body, name)
	if !ok {
		return
	}
	size := len(AppendString(nil, name)) + len(value)
	moved := body[len(body)-len(rest)-size:]
	later := bytes.Clone(rest)
	copy(moved[len(later):], moved[:size])
	copy(moved, later)
}

// Arriving is a request of which a server has received only the beginning. It is valid until ServerOptions.OnArriving returns.
type Arriving struct {
	Conn   *Conn
	Method string
	Idle   time.Duration // since the last byte

	argument []byte // incomplete
	dec      decoder
}

// Decode sets the fields that have arrived whole in v, a pointer to a struct. Errors wrap ErrMalformed.
func (a Arriving) Decode(v any) error {
	pairs, fields, ok := MapHead(a.argument)
	if !ok {
		return malformed(0, "the argument does not begin as a map")
	}
	whole := 0
	rest := fields
	for ; whole < pairs; whole++ {
		_, afterName, hasName := cutValue(rest)
		_, afterValue, hasValue := cutValue(afterName)
		if !hasName || !hasValue {
			break
		}
		rest = afterValue
	}
	return a.dec.decode(append(AppendMap(nil, whole), fields[:len(fields)-len(rest)]...), v)
}

// splitPartial returns the method of an incomplete request, and what has arrived of its argument.
func splitPartial(partial []byte) (method string, argument []byte, ok bool) {
	rest, isRequest := bytes.CutPrefix(partial, []byte{0x94, byte(Request)})
	_, rest, hasID := cutValue(rest)
	if !isRequest || !hasID {
		return "", nil, false
	}
	value, rest, ok := cutValue(rest)
	if !ok {
		return "", nil, false
	}
	name, err := methodName(value, 0)
	count, argument, ok := ArrayHead(rest)
	return string(name), argument, err == nil && ok && count == 1
}

// arrivalWatch is a server's socket that calls ServerOptions.OnArriving. It lies below TLS, which returns nothing until a whole record
// has arrived.
type arrivalWatch struct {
	net.Conn
	codec *serverCodec // nil until the connection is authenticated
	frame uint64       // the number of the frame for which the last read was made, from 1

	mu      sync.Mutex // guards the fields below, and keeps Read from returning while the scanner's buffer is in use
	slow    uint64     // the last frame that needed several reads
	waiting time.Time  // when the current read inside a frame began; zero: there is none
	due     time.Time  // of the next report
	timer   *time.Timer
}

// Read implements net.Conn.
func (w *arrivalWatch) Read(b []byte) (int, error) {
	if w.codec != nil && w.isInsideFrame() {
		w.beginWait()
		defer w.endWait()
	}
	return w.Conn.Read(b)
}

// isInsideFrame notes a read, and reports whether it continues a frame.
func (w *arrivalWatch) isInsideFrame() bool {
	scanner := w.codec.reader.scanner
	again := w.frame == scanner.taken+1
	w.frame = scanner.taken + 1
	return again || len(scanner.Partial()) > 0
}

func (w *arrivalWatch) beginWait() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.waiting = time.Now()
	if earliest := w.waiting.Add(slowFrame); w.slow != w.frame && w.due.Before(earliest) {
		w.due = earliest
	}
	w.slow = w.frame
	if w.timer == nil {
		w.timer = time.AfterFunc(time.Hour, w.report)
	}
	w.timer.Reset(w.due.Sub(w.waiting))
}

func (w *arrivalWatch) endWait() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.waiting = time.Time{}
	w.timer.Stop()
}

func (w *arrivalWatch) report() {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := time.Now()
	if w.waiting.IsZero() || now.Before(w.due) {
		return // the read for which the timer was set has ended
	}
	c := w.codec
	method, argument, ok := splitPartial(c.reader.scanner.Partial())
	if !ok {
		return
	}
	options := &c.server.options
	w.due = now.Add(options.ArrivingInterval)
	request := Arriving{Conn: c.conn, Method: method, Idle: now.Sub(w.waiting), argument: argument, dec: newDecoder(c.server.handle)}
	if options.OnArriving(request) {
		c.reader.extend(w.waiting)
		w.timer.Reset(options.ArrivingInterval)
	}
}
