package wire

import (
	"fmt"
	"reflect"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// headRoom is the space before an encoded body. A frame's head is written there once its id is known. The longest
// head has 2 bytes for the array and the kind, 5 for the id, 2 plus the name for the method, and 1 for the arguments.
const headRoom = 2 + 5 + 2 + maxMethodBytes + 1

// frameValues is the number of MessagePack values in a request without its body. A response has fewer.
const frameValues = 5

// newHandle returns the settings of the encoder and decoder. The scanner has checked every length before the decoder
// sees it, so the decoder may allocate collections at their full length (MaxInitLen).
func newHandle(limits Limits) *codec.MsgpackHandle {
	h := new(codec.MsgpackHandle)
	h.WriteExt = true
	h.MaxInitLen = limits.MaxFrameBytes
	return h
}

// encoder encodes one value at a time into a buffer that it reuses. It must not be used concurrently.
type encoder struct {
	enc    *codec.Encoder
	limits Limits
	buf    []byte // headRoom, then the body
}

func newEncoder(h *codec.MsgpackHandle, limits Limits) *encoder {
	return &encoder{enc: codec.NewEncoderBytes(new([]byte), h), limits: limits, buf: make([]byte, 1<<10)}
}

// encode encodes v and checks the result against the limits. Errors wrap ErrUnencodable or ErrFrameTooLarge.
func (e *encoder) encode(v any) error {
	e.buf = e.buf[:headRoom]
	if a, ok := v.(Appender); ok {
		e.buf = a.AppendMsgpack(e.buf)
	} else if err := e.appendReflected(v); err != nil {
		return err
	}
	w := newValueWalker()
	_, err := w.walk(e.buf[headRoom:], Limits{MaxFrameBytes: e.limits.MaxFrameBytes - headRoom, MaxValues: e.limits.MaxValues - frameValues})
	return err
}

func (e *encoder) appendReflected(v any) error {
	body := e.buf[headRoom:]
	e.enc.ResetBytes(&body)
	if err := e.enc.Encode(v); err != nil {
		return fmt.Errorf("%w: %w", ErrUnencodable, err)
	}
	if n := headRoom + len(body); n <= cap(e.buf) {
		e.buf = e.buf[:n]
	} else { // the encoder has allocated a larger slice
		e.buf = make([]byte, n, headRoom+cap(body))
	}
	copy(e.buf[headRoom:], body)
	if bulky, ok := v.(Bulky); ok {
		moveToEnd(e.buf[headRoom:], bulky.BulkField())
	}
	return nil
}

// frame writes head before the encoded body and returns the whole frame, which is valid until the next encode.
func (e *encoder) frame(head []byte) []byte {
	start := headRoom - len(head)
	copy(e.buf[start:], head)
	return e.buf[start:]
}

// decoder decodes whole values. It must not be used concurrently.
type decoder struct{ dec *codec.Decoder }

func newDecoder(h *codec.MsgpackHandle) decoder {
	return decoder{codec.NewDecoderBytes([]byte{0xc0}, h)}
}

// decode decodes body, exactly one value, into the pointer v. It zeroes *v first, because go-msgpack merges into existing values. The
// result does not alias body. Errors wrap ErrMalformed.
func (d decoder) decode(body []byte, v any) error {
	if p := reflect.ValueOf(v); p.Kind() == reflect.Pointer && !p.IsNil() {
		p.Elem().SetZero()
		if parser, ok := v.(Parser); ok {
			if parser.ParseMsgpack(body) {
				return nil
			}
			p.Elem().SetZero()
		}
	}
	d.dec.ResetBytes(body)
	if err := d.dec.Decode(v); err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if n := d.dec.NumBytesRead(); n != len(body) {
		return fmt.Errorf("%w: decoding %T used only %d of %d bytes", ErrMalformed, v, n, len(body))
	}
	return nil
}
