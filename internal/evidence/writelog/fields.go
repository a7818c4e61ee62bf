package writelog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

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
	meaning  uint64 // equal for contents that differ only in their spelling: see [normalized]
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
		f[path] = valueOf(content)
	}
}

func valueOf(content []byte) value {
	v := value{exact: sumOf(content), timeless: sumOf(timeLike.ReplaceAll(content, nil)), hasDigit: bytes.ContainsAny(content, "0123456789")}
	v.meaning = v.exact
	var decoded any
	if json.Unmarshal(content, &decoded) == nil {
		v.meaning = sumOf([]byte(normalized(decoded)))
	}
	return v
}

// normalized spells a decoded value of JSON in one way. A restart may reorder a set, and a database may spell a number or a time in
// another way than a cache did.
func normalized(decoded any) string {
	var parts []string
	switch v := decoded.(type) {
	case []any:
		for _, item := range v {
			parts = append(parts, normalized(item))
		}
	case map[string]any:
		for key, item := range v {
			parts = append(parts, strconv.Quote(key)+":"+normalized(item))
		}
	case string:
		if at, err := time.Parse(time.RFC3339, v); err == nil {
			return at.UTC().Format(time.RFC3339)
		}
		return strconv.Quote(v)
	default:
		return fmt.Sprint(v)
	}
	slices.Sort(parts)
	return "[" + strings.Join(parts, ",") + "]"
}

// mayOmit reports whether the body may have a field that did not fit.
func (f fields) mayOmit(path string) bool {
	_, found := f[path]
	return !found && len(f) == mostFields
}

// nameOfField returns a path as it may be stored. The keys of an object can be values, such as addresses or tokens.
func nameOfField(path string) string {
	keys := strings.Split(path, ".")
	for i, key := range keys {
		keys[i] = request.Word(key)
	}
	return strings.Join(keys, ".")
}

func sumOf(content []byte) uint64 {
	sum := fnv.New64a()
	sum.Write(content)
	return sum.Sum64()
}

// marks stand for the fields of a body, in little memory: a tracker keeps those of each write.
type marks []uint64

func (f fields) marks() marks {
	all := make(marks, 0, len(f))
	for path, v := range f {
		all = append(all, markOf(path, v))
	}
	return all
}

// has reports whether a field with the same last name has this value. A request and a reply often wrap their fields differently.
func (m marks) has(path string, v value) bool { return slices.Contains(m, markOf(path, v)) }

func markOf(path string, v value) uint64 {
	lastName := path[strings.LastIndexByte(path, '.')+1:]
	return sumOf([]byte(lastName)) ^ v.exact
}
