package wire

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// AppendJSON converts text, one JSON value, to MessagePack and appends it to dst. Whole numbers become integers, other
// numbers floating-point numbers. Objects become maps that are sorted by key.
func AppendJSON(dst, text []byte) ([]byte, error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var value any
	if err := d.Decode(&value); err != nil {
		return dst, fmt.Errorf("invalid JSON: %w", err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return dst, errors.New("unexpected data after the JSON value")
	}
	value, err := withNumbers(value)
	if err != nil {
		return dst, err
	}
	h := newHandle(Limits{})
	h.Canonical = true // sort the keys
	var encoded []byte
	if err := codec.NewEncoderBytes(&encoded, h).Encode(value); err != nil {
		return dst, fmt.Errorf("%w: %w", ErrUnencodable, err)
	}
	return append(dst, encoded...), nil
}

// withNumbers replaces every json.Number in a decoded value by an integer, if it is one, or a float64.
func withNumbers(value any) (any, error) {
	var err error
	switch v := value.(type) {
	case json.Number:
		if n, err := strconv.ParseUint(v.String(), 10, 64); err == nil {
			return n, nil
		}
		if n, err := v.Int64(); err == nil {
			return n, nil
		}
		if value, err = v.Float64(); err != nil {
			return nil, fmt.Errorf("number %s: %w", v, err)
		}
	case []any:
		for i := range v {
			if v[i], err = withNumbers(v[i]); err != nil {
				return nil, err
			}
		}
	case map[string]any:
		for key := range v {
			if v[key], err = withNumbers(v[key]); err != nil {
				return nil, err
			}
		}
	}
	return value, nil
}

// AppendUint appends n in its shortest form.
func AppendUint(dst []byte, n uint64) []byte {
	switch {
	case n <= 0x7f:
		return append(dst, byte(n))
	case n <= math.MaxUint8:
		return append(dst, 0xcc, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(dst, 0xcd), uint16(n))
	case n <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(dst, 0xce), uint32(n))
	}
	return binary.BigEndian.AppendUint64(append(dst, 0xcf), n)
}

// AppendString appends s in its shortest form.
func AppendString(dst []byte, s string) []byte {
	switch n := len(s); {
	case n <= 31:
		dst = append(dst, 0xa0|byte(n))
	case n <= math.MaxUint8:
		dst = append(dst, 0xd9, byte(n))
	case n <= math.MaxUint16:
		dst = binary.BigEndian.AppendUint16(append(dst, 0xda), uint16(n))
	default:
		dst = binary.BigEndian.AppendUint32(append(dst, 0xdb), uint32(n))
	}
	return append(dst, s...)
}
