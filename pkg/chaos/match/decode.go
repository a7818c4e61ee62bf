package match

import (
	"math"

	"whitewater/pkg/wire"
)

// decode converts the first MessagePack value in b for use in expressions. Binaries become strings, and integers become int if they fit.
func decode(b []byte) (value any, rest []byte, ok bool) {
	if n, rest, ok := wire.ArrayHead(b); ok {
		list := []any{}
		for ; ok && n > 0; n-- {
			value, rest, ok = decode(rest)
			list = append(list, value)
		}
		return list, rest, ok
	}
	if n, rest, ok := wire.MapHead(b); ok {
		fields := make(map[string]any)
		for ; ok && n > 0; n-- {
			var key any
			if key, rest, ok = decode(rest); !ok {
				break
			}
			value, rest, ok = decode(rest)
			if name, isName := key.(string); isName {
				fields[name] = value
			}
		}
		return fields, rest, ok
	}
	rest, _, ok = wire.Skip(b)
	return scalar(b[:len(b)-len(rest)]), rest, ok
}

// scalar decodes a value that is neither an array nor a map. An extension becomes nil.
func scalar(b []byte) any {
	if s, ok := wire.Bytes(b); ok {
		return string(s)
	}
	if n, ok := wire.Uint(b); ok && n > math.MaxInt {
		return n
	}
	if n, ok := wire.Int(b); ok {
		return int(n)
	}
	if t, ok := wire.Bool(b); ok {
		return t
	}
	if f, ok := wire.Float(b); ok {
		return f
	}
	return nil
}
