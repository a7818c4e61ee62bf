package wire

import (
	"fmt"
	"math"
)

const maxMethodBytes = 255

// Kind is a frame's first element.
type Kind uint8

// The kinds of the MessagePack-RPC specification.
const (
	Request      Kind = 0
	Response     Kind = 1
	Notification Kind = 2
)

func (k Kind) String() string {
	switch k {
	case Request:
		return "request"
	case Response:
		return "response"
	case Notification:
		return "notification"
	}
	return fmt.Sprintf("Kind(%d)", uint8(k))
}

// Frame is one MessagePack-RPC message whose body has not been decoded. Its slices alias Raw.
type Frame struct {
	Kind     Kind
	ID       uint32 // requests and responses
	Method   string // requests and notifications
	IDOffset int    // the id is Raw[IDOffset:IDOffset+IDLen]
	IDLen    int
	Body     []byte // request: the single argument; response: the result; notification: the argument array
	Err      []byte // response: the error, c0 for none
	Raw      []byte // the whole frame
}

// Failed reports whether f is a response that carries an error.
func (f Frame) Failed() bool { return f.Kind == Response && !isNil(f.Err) }

// ParseFrame parses raw, which must be exactly one frame. No limits apply. Errors wrap ErrMalformed.
func ParseFrame(raw []byte) (Frame, error) {
	if err := checkStart(raw); err != nil {
		return Frame{}, err
	}
	value, rest, ok := cutValue(raw)
	if !ok || len(rest) != 0 {
		return Frame{}, malformed(len(value), fmt.Sprintf("the %d bytes are not exactly one frame", len(raw)))
	}
	f, method, err := splitFrame(raw)
	f.Method = string(method)
	return f, err
}

// splitFrame parses raw, one whole array that has passed checkStart. It returns the method's name
// separately, so that the caller can avoid copying it.
func splitFrame(raw []byte) (f Frame, method []byte, err error) {
	var parts [4][]byte
	rest := raw[1:]
	last := int(raw[0]&0x0f) - 1
	for i := range last {
		parts[i], rest, _ = cutValue(rest)
	}
	parts[last] = rest // the last part ends with the frame, so it need not be scanned
	f = Frame{Kind: Kind(parts[0][0]), Raw: raw}
	if f.Kind == Notification {
		f.Body = parts[2]
		method, err = methodName(parts[1], 2)
		return f, method, err
	}
	id, ok := Uint(parts[1])
	if !ok || id > math.MaxUint32 {
		return Frame{}, nil, malformed(2, "the id is not an integer from 0 to 4294967295")
	}
	f.ID, f.IDOffset, f.IDLen = uint32(id), 2, len(parts[1])
	afterID := f.IDOffset + f.IDLen
	if f.Kind == Response {
		f.Err, f.Body = parts[2], parts[3]
		return f, nil, nil
	}
	if method, err = methodName(parts[2], afterID); err != nil {
		return Frame{}, nil, err
	}
	n, argument, ok := ArrayHead(parts[3])
	if !ok || n != 1 {
		return Frame{}, nil, malformed(afterID+len(parts[2]), "the arguments are not an array of exactly one element")
	}
	f.Body = argument
	return f, method, nil
}

func methodName(value []byte, offset int) ([]byte, error) {
	name, ok := stringBytes(value)
	if !ok {
		return nil, malformed(offset, "the method is not a string")
	}
	if len(name) == 0 || len(name) > maxMethodBytes {
		return nil, malformed(offset, fmt.Sprintf("the method's name has %d bytes; allowed are 1 to %d", len(name), maxMethodBytes))
	}
	return name, nil
}

// checkStart checks the first two bytes of a frame as soon as they arrive. This rejects other protocols,
// such as HTTP and TLS, at their first byte.
func checkStart(b []byte) error {
	switch {
	case len(b) == 0:
		return nil
	case b[0] >= 'A' && b[0] <= 'Z':
		return &FrameError{Reason: fmt.Sprintf("received text that begins with %q, probably HTTP, instead of MessagePack-RPC: connect HTTP clients to the HTTP port", b[0]), Err: errHTTP}
	case b[0] == 0x16:
		return &FrameError{Reason: "received 0x16, probably a TLS handshake, instead of MessagePack-RPC: use TLS on both sides, or on neither", Err: errTLS}
	case b[0] != 0x94 && b[0] != 0x93:
		return malformed(0, fmt.Sprintf("a MessagePack-RPC frame cannot begin with 0x%02x", b[0]))
	case len(b) == 1, b[0] == 0x94 && b[1] <= byte(Response), b[0] == 0x93 && b[1] == byte(Notification):
		return nil
	}
	return malformed(1, fmt.Sprintf("a frame of %d elements cannot have kind 0x%02x", b[0]&0x0f, b[1]))
}

// AppendWithID appends f, a request or a response, to dst with another id.
func AppendWithID(dst []byte, f Frame, id uint32) []byte {
	dst = append(dst, f.Raw[:f.IDOffset]...)
	dst = AppendUint(dst, uint64(id))
	return append(dst, f.Raw[f.IDOffset+f.IDLen:]...)
}

// AppendWithField appends f to dst, and replaces the value of one field of its body, which must be a map. edit gets the old value and must
// append exactly one new value to its dst. If there is no such field, AppendWithField returns dst unchanged and false.
func AppendWithField(dst []byte, f Frame, name string, edit func(dst, value []byte) []byte) ([]byte, bool) {
	value, rest, ok := cutField(f.Body, name)
	if !ok {
		return dst, false
	}
	// The body is the frame's last part.
	dst = append(dst, f.Raw[:len(f.Raw)-len(rest)-len(value)]...)
	dst = edit(dst, value)
	return append(dst, rest...), true
}

// AppendErrorResponse appends a whole response frame with the error text to dst. Clients of this package
// expect the form "code: text"; see Error.
func AppendErrorResponse(dst []byte, id uint32, text string) []byte {
	dst = appendResponseHead(dst, id)
	dst = AppendString(dst, text)
	return append(dst, 0xc0)
}

// AppendRequest appends a whole request frame to dst. argument is one MessagePack value. Use a Client instead, unless the methods are
// known only at run time.
func AppendRequest(dst []byte, id uint32, method string, argument []byte) []byte {
	return append(appendRequestHead(dst, id, method), argument...)
}

// AppendEmptyResponse appends a whole response frame without an error and without a result to dst.
func AppendEmptyResponse(dst []byte, id uint32) []byte {
	return append(appendResponseHead(dst, id), 0xc0, 0xc0)
}

// appendResponseHead appends a response up to its id. The error and the result follow.
func appendResponseHead(dst []byte, id uint32) []byte {
	return AppendUint(append(dst, 0x94, byte(Response)), uint64(id))
}

// appendRequestHead appends a request up to its argument.
func appendRequestHead(dst []byte, id uint32, method string) []byte {
	dst = AppendUint(append(dst, 0x94, byte(Request)), uint64(id))
	return append(AppendString(dst, method), 0x91)
}
