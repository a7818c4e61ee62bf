package writelog

import (
	"bytes"
	"encoding/json"
	"hash/fnv"
	"maps"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// mostFields is how many fields of one body are compared.
const mostFields = 64

// fields are the parts of a body, by paths such as "order.state". A list is one field. So is a body that is no JSON object; its path is "".
type fields map[string]value

// value stands for the content of a field.
type value struct {
	exact    uint64
	timeless uint64 // equal for contents that differ only in what looks like a time
	hasDigit bool
}

var timeLike = regexp.MustCompile(`\d{4}-\d\d-\d\d|\d\d?:\d\d[:.\d]*|\d{9,}[.\d]*`)

// fieldsOf returns nil for a body that may have been cut off.
func fieldsOf(body []byte) fields {
	if len(body) >= request.MaxScanned {
		return nil
	}
	all := fields{}
	all.add("", bytes.TrimSpace(body), 0)
	return all
}

func (f fields) add(path string, content []byte, depth int) {
	const deepest = 4
	var object map[string]json.RawMessage
	if depth < deepest && bytes.HasPrefix(content, []byte("{")) && json.Unmarshal(content, &object) == nil {
		for _, key := range slices.Sorted(maps.Keys(object)) {
			f.add(strings.TrimPrefix(path+"."+key, "."), object[key], depth+1)
		}
		return
	}
	if len(f) < mostFields {
		f[path] = value{sumOf(content), sumOf(timeLike.ReplaceAll(content, nil)), bytes.ContainsAny(content, "0123456789")}
	}
}

func sumOf(content []byte) uint64 {
	sum := fnv.New64a()
	sum.Write(content)
	return sum.Sum64()
}

// has reports whether a field with the same last name has this value. A request and a reply often wrap their fields differently.
func (f fields) has(path string, v value) bool {
	for other, content := range f {
		if content == v && lastName(other) == lastName(path) {
			return true
		}
	}
	return false
}

func lastName(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }
