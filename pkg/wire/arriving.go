package wire

import (
	"bytes"
	"net"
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
// has arrived. Only the goroutine that reads requests uses its fields.
type arrivalWatch struct {
	net.Conn
	codec *serverCodec // nil until the connection is authenticated

	frame    uint64    // the number of the frame for which the last read was made, from 1
	began    time.Time // when that frame was first seen to be incomplete; zero: not yet
	reported time.Time
}

// Read implements net.Conn. Each call shows that the previous one has brought bytes.
func (w *arrivalWatch) Read(b []byte) (int, error) {
	if w.codec != nil && w.isInsideFrame() {
		w.report(time.Now())
	}
	return w.Conn.Read(b)
}

// isInsideFrame notes a read, and reports whether it continues a frame.
func (w *arrivalWatch) isInsideFrame() bool {
	scanner := w.codec.reader.scanner
	if w.frame == scanner.taken+1 {
		return true
	}
	w.frame = scanner.taken + 1
	w.began = time.Time{}
	return len(scanner.Partial()) > 0
}

func (w *arrivalWatch) report(now time.Time) {
	c := w.codec
	if w.began.IsZero() {
		w.began = now
	}
	if now.Sub(w.began) < slowFrame || now.Sub(w.reported) < c.server.options.ArrivingInterval {
		return
	}
	method, argument, ok := splitPartial(c.reader.scanner.Partial())
	if !ok {
		return
	}
	w.reported = now
	if c.server.options.OnArriving(Arriving{Conn: c.conn, Method: method, argument: argument, dec: newDecoder(c.server.handle)}) {
		c.reader.extend(now)
	}
}
