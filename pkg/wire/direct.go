package wire

import "encoding/binary"

// Appender is implemented by arguments and replies that encode themselves, which is several times as fast as reflection.
type Appender interface {
	// AppendMsgpack appends exactly one MessagePack value to dst.
	AppendMsgpack(dst []byte) []byte
}

// Parser is implemented by pointers to arguments and replies that decode themselves.
type Parser interface {
	// ParseMsgpack sets a zero value from body, which is one MessagePack value within the Limits. It must not keep body. If it returns
	// false, body is decoded by reflection. So a Parser needs to know only the usual form, and reports no errors.
	ParseMsgpack(body []byte) bool
}

// Cursor reads MessagePack values one after another, for a Parser. It reads nil as the zero value of every type. After a value of
// another type than the one asked for, all methods return zero values.
type Cursor struct {
	rest   []byte
	failed bool
}

// NewCursor returns a Cursor at the start of b.
func NewCursor(b []byte) *Cursor { return &Cursor{rest: b} }

// Done reports whether all bytes were read, and all values had the right types.
func (c *Cursor) Done() bool { return !c.failed && len(c.rest) == 0 }

// Fail makes Done return false.
func (c *Cursor) Fail() { c.rest, c.failed = nil, true }

// skipNil passes a nil, and reports whether there was one.
func (c *Cursor) skipNil() bool {
	if len(c.rest) == 0 || c.rest[0] != 0xc0 {
		return false
	}
	c.rest = c.rest[1:]
	return true
}

// Map reads the head of a map, and returns the number of its pairs.
func (c *Cursor) Map() int { return c.container(MapHead) }

// Array reads the head of an array, and returns the number of its elements. That is at most the number of bytes that are left.
func (c *Cursor) Array() int { return c.container(ArrayHead) }

func (c *Cursor) container(head func([]byte) (int, []byte, bool)) int {
	if c.skipNil() {
		return 0
	}
	n, rest, ok := head(c.rest)
	if !ok || n > len(rest) {
		c.Fail()
		return 0
	}
	c.rest = rest
	return n
}

// Uint reads an integer that is not negative.
func (c *Cursor) Uint() uint64 {
	if c.skipNil() {
		return 0
	}
	n, ok := Uint(c.next())
	if !ok {
		c.Fail()
		return 0
	}
	return n
}

// Bytes reads a string or binary data. The result aliases the Cursor's bytes, and has no spare capacity.
func (c *Cursor) Bytes() []byte {
	if len(c.rest) > 0 && c.rest[0]&0xe0 == 0xa0 { // a short string, such as every field's name
		if end := 1 + int(c.rest[0]&0x1f); end <= len(c.rest) {
			b := c.rest[1:end:end]
			c.rest = c.rest[end:]
			return b
		}
	}
	if c.skipNil() {
		return nil
	}
	b, ok := Bytes(c.next())
	if !ok {
		c.Fail()
	}
	return b
}

// next returns the next value without the values inside it, or nil.
func (c *Cursor) next() []byte {
	if len(c.rest) == 0 {
		return nil
	}
	head, _, payload, _ := readHead(c.rest)
	end := head + payload
	if end > int64(len(c.rest)) {
		return nil
	}
	value := c.rest[:end:end]
	c.rest = c.rest[end:]
	return value
}

// AppendBytes appends b as binary data, or nil if b is nil.
func AppendBytes(dst, b []byte) []byte {
	switch n := len(b); {
	case b == nil:
		return append(dst, 0xc0)
	case n < 1<<8:
		dst = append(dst, 0xc4, byte(n))
	case n < 1<<16:
		dst = binary.BigEndian.AppendUint16(append(dst, 0xc5), uint16(n))
	default:
		dst = binary.BigEndian.AppendUint32(append(dst, 0xc6), uint32(n))
	}
	return append(dst, b...)
}

// AppendArray appends the head of an array. Its elements must follow.
func AppendArray(dst []byte, elements int) []byte { return appendContainer(dst, 0x90, 0xdc, elements) }

// AppendMap appends the head of a map. Its keys and values must follow.
func AppendMap(dst []byte, pairs int) []byte { return appendContainer(dst, 0x80, 0xde, pairs) }

func appendContainer(dst []byte, short, long byte, n int) []byte {
	switch {
	case n < 1<<4:
		return append(dst, short|byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(dst, long), uint16(n))
	}
	return binary.BigEndian.AppendUint32(append(dst, long+1), uint32(n))
}
