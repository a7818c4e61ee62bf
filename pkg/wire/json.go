package wire

import (
	"encoding/json"
	"errors"
	"fmt"
)

// maxJSONNesting is how deep the arrays and maps of a value can be nested if it is converted to JSON.
const maxJSONNesting = 1024

var errNotOneValue = errors.New("the bytes are not exactly one MessagePack value")

// ToJSON converts value, exactly one MessagePack value, to JSON. Binaries become strings. It returns an error for what JSON does not
// have: extensions, keys that are not strings, and floating-point numbers such as infinity.
func ToJSON(value []byte) ([]byte, error) {
	rest, _, ok := Skip(value)
	if !ok || len(rest) > 0 {
		return nil, errNotOneValue
	}
	text, _, err := appendAsJSON(nil, value, maxJSONNesting)
	return text, err
}

// appendAsJSON converts the first value of b, which is complete, and returns the bytes after it.
func appendAsJSON(dst, b []byte, nesting int) (text, rest []byte, err error) {
	if nesting == 0 {
		return dst, nil, fmt.Errorf("more than %d arrays and maps are nested", maxJSONNesting)
	}
	if n, rest, ok := ArrayHead(b); ok {
		dst = append(dst, '[')
		for i := range n {
			if i > 0 {
				dst = append(dst, ',')
			}
			if dst, rest, err = appendAsJSON(dst, rest, nesting-1); err != nil {
				return dst, nil, err
			}
		}
		return append(dst, ']'), rest, nil
	}
	if n, rest, ok := MapHead(b); ok {
		return appendMapAsJSON(dst, rest, n, nesting)
	}
	scalar, rest, _ := cutValue(b)
	dst, err = appendScalarAsJSON(dst, scalar)
	return dst, rest, err
}

// appendMapAsJSON converts a map of n pairs. b begins at the map's first key.
func appendMapAsJSON(dst, b []byte, n, nesting int) (text, rest []byte, err error) {
	dst = append(dst, '{')
	for i := range n {
		if i > 0 {
			dst = append(dst, ',')
		}
		key, rest, _ := cutValue(b)
		if _, ok := Bytes(key); !ok || isNil(key) {
			return dst, nil, fmt.Errorf("the key %x of a map is not a string", key)
		}
		if dst, err = appendScalarAsJSON(dst, key); err != nil {
			return dst, nil, err
		}
		if dst, b, err = appendAsJSON(append(dst, ':'), rest, nesting-1); err != nil {
			return dst, nil, err
		}
	}
	return append(dst, '}'), b, nil
}

func appendScalarAsJSON(dst, value []byte) ([]byte, error) {
	var v any
	if isNil(value) {
		v = nil
	} else if s, ok := Bytes(value); ok {
		v = string(s)
	} else if n, ok := Int(value); ok {
		v = n
	} else if n, ok := Uint(value); ok {
		v = n
	} else if b, ok := Bool(value); ok {
		v = b
	} else if f, ok := Float(value); ok {
		v = f
	} else {
		return dst, fmt.Errorf("%x has no form in JSON", value[:min(len(value), 16)])
	}
	text, err := json.Marshal(v)
	return append(dst, text...), err
}
