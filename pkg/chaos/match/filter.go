package match

import (
	"fmt"

	"whitewater/pkg/wire"
)

// The kinds of messages that a Filter can select.
const (
	Request  = "request"
	Response = "response"
)

// Filter selects messages by kind, method and body.
type Filter struct {
	Kind   wire.Kind
	Method string   // "": any; the method of a response is that of its request
	Body   *Program // nil: any
}

// NewFilter returns the filter for the fields "kind", "method" and "match" of a fault, a watch or a trigger. kind is Request or
// Response; an empty expression selects any body.
func NewFilter(kind, method, expression string) (Filter, error) {
	f := Filter{Method: method}
	switch kind {
	case Request:
		f.Kind = wire.Request
	case Response:
		f.Kind = wire.Response
	default:
		return f, fmt.Errorf("kind %q: must be %q or %q", kind, Request, Response)
	}
	if expression == "" {
		return f, nil
	}
	var err error
	if f.Body, err = Compile(expression); err != nil {
		return f, fmt.Errorf("match: %w", err)
	}
	return f, nil
}

// HasMethod reports whether f selects messages of this method, of either kind.
func (f Filter) HasMethod(method string) bool { return f.Method == "" || f.Method == method }

// HasBody reports whether f selects messages with this body.
func (f Filter) HasBody(body []byte) bool { return f.Body == nil || f.Body.Eval(body) }

// Match reports whether f selects the frame. The caller passes the method, because a response frame does not contain it.
func (f Filter) Match(frame wire.Frame, method string) bool {
	return f.Kind == frame.Kind && f.HasMethod(method) && f.HasBody(frame.Body)
}
