package wire

import (
	"encoding/binary"
	"fmt"
	"math"
)

// Limits bound the frames that a peer can send. They are checked while a frame arrives, before anything is decoded.
type Limits struct {
	MaxFrameBytes int // the longest frame, header included; 0: 16 MiB
	MaxValues     int // MessagePack values in one frame, counting containers and map keys; 0: 65,536
}

// WithDefaults returns a copy in which zero fields hold their defaults.
func (l Limits) WithDefaults() Limits {
	setDefault(&l.MaxFrameBytes, 16<<20)
	setDefault(&l.MaxValues, 1<<16)
	return l
}

// valueWalker finds the end of one MessagePack value without decoding it. It can continue when more bytes arrive.
//
// It counts the values that are still missing: every value subtracts one, an array of n adds n, and a map
// of n pairs adds 2n. The outermost value ends when the count reaches zero.
type valueWalker struct {
	pos     int64 // end of the last value seen; this may be beyond the received bytes
	missing int64 // values that have not begun
	values  int64 // values seen
}

func newValueWalker() valueWalker { return valueWalker{missing: 1} }

// walk continues over b, which holds the value from its first byte. It returns true when b holds
// the whole value, which is then b[:w.pos].
func (w *valueWalker) walk(b []byte, limits Limits) (bool, error) {
	for w.missing > 0 {
		if w.pos >= int64(len(b)) {
			return false, nil
		}
		head, children, payload, ok := readHead(b[w.pos:])
		if !ok {
			return false, malformed(int(w.pos), fmt.Sprintf("0x%02x does not begin a valid MessagePack value", b[w.pos]))
		}
		if head == 0 {
			return false, nil
		}
		start := w.pos
		w.values++
		w.missing += children - 1
		w.pos += head + payload
		// Every missing value has at least one byte.
		if w.pos+w.missing > int64(limits.MaxFrameBytes) {
			return false, &FrameError{Offset: start, Reason: fmt.Sprintf("the frame needs more than %d bytes", limits.MaxFrameBytes), Err: ErrFrameTooLarge}
		}
		if w.values+w.missing > int64(limits.MaxValues) {
			return false, &FrameError{Offset: start, Reason: fmt.Sprintf("the frame holds more than %d values", limits.MaxValues), Err: ErrFrameTooLarge}
		}
	}
	return w.pos <= int64(len(b)), nil
}

// readHead reads the head of the value at the start of b. It returns the length of the head in bytes, the number of
// values inside, and the length of the payload in bytes. head is 0 if b is too short.
//
// ok is false for c1, which MessagePack does not use, and for an extension without payload, which go-msgpack
// cannot skip.
func readHead(b []byte) (head, children, payload int64, ok bool) {
	d := b[0]
	if d-0xc0 <= 0xdf-0xc0 {
		return readLongHead(b)
	}
	// Positive and negative fixint, fixmap, fixarray, fixstr.
	switch d >> 4 {
	case 8:
		children = 2 * int64(d&0x0f)
	case 9:
		children = int64(d & 0x0f)
	case 10, 11:
		payload = int64(d & 0x1f)
	}
	return 1, children, payload, true
}

// readLongHead is readHead for c0 to df.
func readLongHead(b []byte) (head, children, payload int64, ok bool) {
	switch d := b[0]; d {
	case 0xc1:
		return 0, 0, 0, false
	case 0xc0, 0xc2, 0xc3: // nil, false, true
		return 1, 0, 0, true
	case 0xc4, 0xd9: // bin8, str8
		head, payload = readLength(b, 1)
	case 0xc5, 0xda:
		head, payload = readLength(b, 2)
	case 0xc6, 0xdb:
		head, payload = readLength(b, 4)
	case 0xc7, 0xc8, 0xc9: // ext: a type byte precedes the payload
		head, payload = readLength(b, 1<<(d-0xc7))
		if head > 0 && payload == 0 {
			return 0, 0, 0, false
		}
		payload++
	case 0xca, 0xce, 0xd2: // float32, uint32, int32
		return 1, 0, 4, true
	case 0xcb, 0xcf, 0xd3:
		return 1, 0, 8, true
	case 0xcc, 0xd0:
		return 1, 0, 1, true
	case 0xcd, 0xd1:
		return 1, 0, 2, true
	case 0xd4, 0xd5, 0xd6, 0xd7, 0xd8: // fixext 1, 2, 4, 8, 16
		return 1, 0, 1 + 1<<(d-0xd4), true
	case 0xdc, 0xdd: // array16, array32
		head, children = readLength(b, 2<<(d-0xdc))
	default: // map16, map32
		head, children = readLength(b, 2<<(d-0xde))
		children *= 2
	}
	if head == 0 {
		return 0, 0, 0, true
	}
	return head, children, payload, true
}

// readLength reads the big-endian length in the size bytes after b's first byte. head is 0 if b is too short.
func readLength(b []byte, size int) (head, n int64) {
	if len(b) < 1+size {
		return 0, 0
	}
	switch size {
	case 1:
		n = int64(b[1])
	case 2:
		n = int64(binary.BigEndian.Uint16(b[1:]))
	default:
		n = int64(binary.BigEndian.Uint32(b[1:]))
	}
	return int64(1 + size), n
}

// Skip returns the bytes after the first value in b, and the number of values skipped: the value itself and all
// values inside it.
func Skip(b []byte) (rest []byte, values int, ok bool) {
	w := newValueWalker()
	unlimited := Limits{MaxFrameBytes: len(b), MaxValues: len(b)} // b is in memory already
	if done, err := w.walk(b, unlimited); err != nil || !done {
		return nil, int(w.values), false
	}
	return b[w.pos:], int(w.values), true
}

// cutValue splits b after its first value.
func cutValue(b []byte) (value, rest []byte, ok bool) {
	rest, _, ok = Skip(b)
	if !ok {
		return nil, nil, false
	}
	n := len(b) - len(rest)
	return b[:n:n], rest, true
}

// ArrayHead returns the number of elements of the array at the start of b, and the bytes from its first element on.
func ArrayHead(b []byte) (elements int, rest []byte, ok bool) {
	if len(b) == 0 || b[0]&0xf0 != 0x90 && b[0] != 0xdc && b[0] != 0xdd {
		return 0, nil, false
	}
	head, children, _, _ := readHead(b)
	return int(children), b[head:], head > 0
}

// ArrayLen returns the number of elements of value, an array or nil.
func ArrayLen(value []byte) (n int, ok bool) {
	if isNil(value) {
		return 0, true
	}
	n, _, ok = ArrayHead(value)
	return n, ok
}

// MapHead returns the number of pairs of the map at the start of b, and the bytes from its first key on.
func MapHead(b []byte) (pairs int, rest []byte, ok bool) {
	if len(b) == 0 || b[0]&0xf0 != 0x80 && b[0] != 0xde && b[0] != 0xdf {
		return 0, nil, false
	}
	head, children, _, _ := readHead(b)
	return int(children / 2), b[head:], head > 0
}

// Field returns the undecoded value of the named field in body, which must be a map. The value aliases body. If a name occurs
// twice, the first one counts. Field does not search nested maps.
func Field(body []byte, name string) (value []byte, ok bool) {
	value, _, ok = cutField(body, name)
	return value, ok
}

// cutField is Field that also returns the bytes after the value.
func cutField(body []byte, name string) (value, rest []byte, ok bool) {
	n, rest, ok := MapHead(body)
	for ; ok && n > 0; n-- {
		var key []byte
		if key, rest, ok = cutValue(rest); !ok {
			break
		}
		if value, rest, ok = cutValue(rest); !ok {
			break
		}
		if s, isString := stringBytes(key); isString && string(s) == name {
			return value, rest, true
		}
	}
	return nil, nil, false
}

func isNil(value []byte) bool { return len(value) == 1 && value[0] == 0xc0 }

// Uint returns the number in value, if it is an integer that is not negative, in any of MessagePack's forms.
func Uint(value []byte) (uint64, bool) {
	n, ok := Int(value)
	if !ok && len(value) == 9 && value[0] == 0xcf { // too large for an int64
		return binary.BigEndian.Uint64(value[1:]), true
	}
	return uint64(n), ok && n >= 0
}

// Int returns the number in value, if it is an integer that fits an int64, in any of MessagePack's forms.
func Int(value []byte) (int64, bool) {
	if len(value) == 0 {
		return 0, false
	}
	d, b := value[0], value[1:]
	switch {
	case d <= 0x7f, d >= 0xe0: // the head is the number
		return int64(int8(d)), len(b) == 0
	case d == 0xcc && len(b) == 1:
		return int64(b[0]), true
	case d == 0xcd && len(b) == 2:
		return int64(binary.BigEndian.Uint16(b)), true
	case d == 0xce && len(b) == 4:
		return int64(binary.BigEndian.Uint32(b)), true
	case d == 0xcf && len(b) == 8 && b[0] <= math.MaxInt8, d == 0xd3 && len(b) == 8:
		return int64(binary.BigEndian.Uint64(b)), true
	case d == 0xd0 && len(b) == 1:
		return int64(int8(b[0])), true
	case d == 0xd1 && len(b) == 2:
		return int64(int16(binary.BigEndian.Uint16(b))), true
	case d == 0xd2 && len(b) == 4:
		return int64(int32(binary.BigEndian.Uint32(b))), true
	}
	return 0, false
}

// Float returns the number in value, if it is a floating-point number of 32 or 64 bits.
func Float(value []byte) (float64, bool) {
	switch {
	case len(value) == 5 && value[0] == 0xca:
		return float64(math.Float32frombits(binary.BigEndian.Uint32(value[1:]))), true
	case len(value) == 9 && value[0] == 0xcb:
		return math.Float64frombits(binary.BigEndian.Uint64(value[1:])), true
	}
	return 0, false
}

// Bool returns the boolean in value, if it is one.
func Bool(value []byte) (b, ok bool) {
	if len(value) != 1 || value[0] != 0xc2 && value[0] != 0xc3 {
		return false, false
	}
	return value[0] == 0xc3, true
}

// String returns the text in value, if it is a string.
func String(value []byte) (string, bool) {
	s, ok := stringBytes(value)
	return string(s), ok
}

// stringBytes is String without the copy.
func stringBytes(value []byte) ([]byte, bool) {
	if len(value) == 0 || value[0]&0xe0 != 0xa0 && (value[0] < 0xd9 || value[0] > 0xdb) {
		return nil, false
	}
	return payloadOf(value)
}

// Bytes returns the content of value, a string or binary data. The result aliases value.
func Bytes(value []byte) ([]byte, bool) {
	if len(value) == 0 || value[0] < 0xc4 || value[0] > 0xc6 {
		return stringBytes(value)
	}
	return payloadOf(value)
}

// payloadOf returns what follows the head of value, if value is exactly one string or binary value.
func payloadOf(value []byte) ([]byte, bool) {
	head, _, payload, _ := readHead(value)
	if head == 0 || int64(len(value)) != head+payload {
		return nil, false
	}
	return value[head:], true
}
