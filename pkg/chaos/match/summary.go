package match

import (
	"unicode/utf8"

	"whitewater/pkg/wire"
)

// Bounds of a Summary.
const (
	maxSummaryFields = 32
	maxSummaryText   = 64 // bytes
)

// Summary returns the short fields of body: numbers, booleans, short texts, and the length of each array. It
// returns nil if body is not a map.
func Summary(body []byte) map[string]any {
	n, rest, ok := wire.MapHead(body)
	if !ok {
		return nil
	}
	fields := map[string]any{}
	for ; ok && n > 0 && len(fields) < maxSummaryFields; n-- {
		var name, value any
		if name, rest, ok = brief(rest); !ok {
			break
		}
		if value, rest, ok = brief(rest); !ok {
			break
		}
		if text, isText := name.(string); isText && value != nil {
			fields[text] = value
		}
	}
	return fields
}

// brief decodes the first value of b for a Summary. It returns the length for an array, and nil for a map or a long or binary string.
func brief(b []byte) (value any, rest []byte, ok bool) {
	if rest, _, ok = wire.Skip(b); !ok {
		return nil, nil, false
	}
	if n, isArray := wire.ArrayLen(b[:len(b)-len(rest)]); isArray {
		return n, rest, true
	}
	text, isText := wire.Bytes(b[:len(b)-len(rest)])
	if isText && (len(text) > maxSummaryText || !utf8.Valid(text)) {
		return nil, rest, true
	}
	return scalar(b[:len(b)-len(rest)]), rest, true
}
