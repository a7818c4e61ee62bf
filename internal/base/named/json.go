package named

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

const byteOrderMark = "\ufeff"

// JSON returns the value of a text that is JSON, and otherwise nil. Whole numbers stay exact, because ids and revisions often have 64
// bits. One with more bits becomes a text of its digits.
func JSON(text string) any {
	if !json.Valid([]byte(strings.TrimPrefix(text, byteOrderMark))) {
		return nil
	}
	return FirstJSON(text)
}

// FirstJSON is like [JSON], but ignores what follows the first value.
func FirstJSON(text string) (value any) {
	decoder := json.NewDecoder(strings.NewReader(strings.TrimPrefix(text, byteOrderMark)))
	decoder.UseNumber()
	if decoder.Decode(&value) != nil {
		return nil
	}
	return withNumbers(value)
}

func withNumbers(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for key := range v {
			v[key] = withNumbers(v[key])
		}
	case []any:
		for i := range v {
			v[i] = withNumbers(v[i])
		}
	case json.Number:
		if n, err := strconv.Atoi(v.String()); err == nil {
			return n
		}
		if n, err := strconv.ParseUint(v.String(), 10, 64); err == nil {
			return n
		}
		if !strings.ContainsAny(v.String(), ".eE") {
			return v.String()
		}
		n, _ := v.Float64() // infinite if it is too large
		return n
	}
	return value
}

// Text returns a value as it stands in a request. A number has no exponent.
func Text(value any) string {
	if f, ok := value.(float64); ok {
		return strconv.FormatFloat(f, 'f', -1, 64)
	}
	return fmt.Sprint(value)
}
