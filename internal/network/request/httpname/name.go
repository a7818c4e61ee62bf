package httpname

import (
	"bytes"
	"cmp"
	"net/http"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// OfPath returns the name of a request that has no operation.
func OfPath(method, target string) string { return withWords(method, target, request.Word) }

func withWords(method, target string, word func(string) string) string {
	const deepest = 8
	path, _, _ := strings.Cut(target, "?")
	parts := strings.SplitN(strings.TrimPrefix(path, "/"), "/", deepest)
	for i, part := range parts {
		parts[i] = word(part)
	}
	return method + " /" + strings.Join(parts, "/")
}

// Head is what a name needs of the head of a request.
type Head struct {
	Method      string
	Target      string // the path and the query
	ContentType string
	Size        int64 // of the body; -1: it is not known
}

// mayHaveOperation reports whether the body could be one of GraphQL or JSON-RPC, or have a field that names an action. Simple clients
// call their JSON text or a form, but they do not stream it.
func (h Head) mayHaveOperation() bool {
	const shortest = int64(len("op=a"))
	if h.Method != http.MethodPost || (h.Size >= 0 && h.Size < shortest) {
		return false
	}
	kind := strings.ToLower(h.ContentType)
	isDefault := kind == "" || strings.HasPrefix(kind, "text/plain")
	isForm := strings.Contains(kind, urlEncoded) || strings.HasPrefix(kind, multipartForm)
	return strings.Contains(kind, "json") || isForm || (isDefault && h.Size > 0)
}

// Call is a request that is renamed if its body has an operation. It needs the body at most up to the end of its first value of JSON, so
// it has that name before the callee can act on the body.
type Call struct {
	request.Pending
	pathName    string
	size        int64 // as in Head
	contentType string
	hasAction   bool // in its query
	needsBody   bool
	body        []byte
	parsed      int // how long the body was at the last attempt
}

// Ask begins a request at its head, so that a fault at the name of its path acts before the callee has any of it.
func Ask(asker request.Asker, h Head) *Call {
	c := &Call{pathName: OfPath(h.Method, h.Target), size: h.Size, contentType: h.ContentType, needsBody: h.mayHaveOperation()}
	var formerly []string
	if former := withWords(h.Method, h.Target, request.PlainWord); former != c.pathName {
		formerly = []string{former}
	}
	c.Pending = asker.Ask(c.pathName, formerly...)
	action := actionInQuery(h.Target)
	c.hasAction = action != ""
	if h.Method == http.MethodGet {
		action = cmp.Or(operationInQuery(h.Target), action)
	}
	c.nameBy(action)
	return c
}

// NeedsBody reports whether more of the body could change the name.
func (c *Call) NeedsBody() bool { return c.needsBody }

// Write takes the next bytes of the body. It never fails.
func (c *Call) Write(data []byte) (int, error) {
	if c.needsBody {
		c.add(data[:min(len(data), request.MaxHead-len(c.body))])
	}
	return len(data), nil
}

func (c *Call) add(data []byte) {
	c.body = append(c.body, data...)
	size := len(c.body)
	isLast := size == request.MaxHead || int64(size) == c.size
	data = bytes.TrimSpace(data)
	mayBeWhole := bytes.HasSuffix(data, []byte("}")) || bytes.HasSuffix(data, []byte("]"))
	if !isLast && !mayBeWhole && size < 2*c.parsed { // an attempt at every small part would take quadratic time
		return
	}
	c.parsed = size
	all, isCut := operationsIn(c.body)
	if isCut && !isLast {
		return
	}
	if len(all) == 0 && !c.hasAction {
		action, needsMore := actionInBody(c.contentType, c.body, int64(size) == c.size)
		if needsMore && !isLast {
			return
		}
		c.nameBy(action)
	}
	mayHideWrite := isCut && bytes.HasPrefix(bytes.TrimSpace(c.body), []byte("[")) && !slices.ContainsFunc(all, mayWrite)
	if !mayHideWrite {
		c.nameBy(nameOfBatch(all))
	}
	c.needsBody = false
	c.body = nil
}

func (c *Call) nameBy(operation string) {
	if operation != "" {
		c.Rename(c.pathName + " " + operation)
	}
}
