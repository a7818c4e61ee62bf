package httpname

import (
	"bytes"
	"net/http"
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

// mayHaveOperation reports whether the body could be one of GraphQL or JSON-RPC. Only then may the callee get the head before a fault
// can act. Simple clients call their JSON text or a form, but they do not stream it.
func (h Head) mayHaveOperation() bool {
	const shortest = int64(len(`{"query":"{a}"}`))
	if h.Method != http.MethodPost || (h.Size >= 0 && h.Size < shortest) {
		return false
	}
	kind := strings.ToLower(h.ContentType)
	isDefault := kind == "" || strings.HasPrefix(kind, "text/plain") || strings.Contains(kind, "urlencoded")
	return strings.Contains(kind, "json") || (isDefault && h.Size > 0)
}

// Namer finds the name of one request. It needs the body at most up to the end of its first value of JSON, so it knows the name before
// the callee can act on the body.
type Namer struct {
	head      Head
	needsBody bool
	body      []byte
	parsed    int // how long the body was at the last attempt
}

// New returns the namer of a request.
func New(h Head) *Namer { return &Namer{head: h, needsBody: h.mayHaveOperation()} }

// NeedsBody reports whether more of the body could change the name.
func (n *Namer) NeedsBody() bool { return n.needsBody }

// Add takes the next bytes of the body.
func (n *Namer) Add(data []byte) {
	n.body = append(n.body, data...)
	if !n.needsBody {
		return
	}
	data = bytes.TrimSpace(data)
	mayBeWhole := bytes.HasSuffix(data, []byte("}")) || bytes.HasSuffix(data, []byte("]"))
	switch size := len(n.body); {
	case size >= request.MaxHead, int64(size) == n.head.Size:
		n.needsBody = false
	case mayBeWhole, size >= 2*n.parsed: // an attempt at every small part would take quadratic time
		n.parsed = size
		_, n.needsBody = operationsIn(n.body)
	}
}

// Body returns all that Add has taken.
func (n *Namer) Body() []byte { return n.body }

// Ask begins the request, with the name that is known by now.
func (n *Namer) Ask(asker request.Asker) request.Pending {
	n.needsBody = false
	name := OfPath(n.head.Method, n.head.Target)
	if operation := n.operation(); operation != "" {
		name += " " + operation
	}
	if former := withWords(n.head.Method, n.head.Target, request.PlainWord); former != name {
		return asker.Ask(name, former)
	}
	return asker.Ask(name)
}

func (n *Namer) operation() string {
	if n.head.Method == http.MethodGet {
		return operationInQuery(n.head.Target)
	}
	if len(n.body) == 0 {
		return ""
	}
	all, _ := operationsIn(n.body[:min(len(n.body), request.MaxHead)])
	return nameOfBatch(all)
}
