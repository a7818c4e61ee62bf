package http

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/vm"

	"whitewater/internal/base/named"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/internal/network/web"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

const driverName = "http"

// Description describes the driver.
func Description() driver.Description {
	return driver.Description{
		Name: driverName, URL: "http://${listen.client}",
		Keys:  driver.Keys{"requests": validateRequests},
		Kinds: offered,
	}
}

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: driverName,
		New:  func(s driver.Spec, o driver.Options) (load.Driver, error) { return newHTTP(s.Requests, o.TLS) },
	}
}

// offered returns the operations that the spec has requests for, or nil if a request does not compile.
func offered(s driver.Spec) []load.Kind {
	d, err := newHTTP(s.Requests, nil)
	if err != nil {
		return nil
	}
	return workload.Offered(d)
}

// HTTP implements load.Driver.
type HTTP struct {
	requests map[string]compiledRequest // the key is a load.Kind or nameCreate
	tls      *tls.Config
}

func newHTTP(requests map[string]driver.Request, config *tls.Config) (HTTP, error) {
	d := HTTP{requests: map[string]compiledRequest{}, tls: config}
	var problem error
	for name, r := range requests {
		d.requests[name] = compile(r, name, nil, func(key string, err error) { problem = fmt.Errorf("request %s: %s: %w", name, key, err) })
	}
	return d, problem
}

// Kinds implements load.Driver.
func (d HTTP) Kinds() []load.Kind {
	return slices.DeleteFunc(load.Kinds(), func(k load.Kind) bool {
		_, ok := d.requests[string(k)]
		return !ok
	})
}

// Connect implements load.Driver.
func (d HTTP) Connect() load.Conn { return &httpConn{requests: d.requests, http: web.NewClient(d.tls)} }

// Creates reports whether a cas can expect that its key does not exist.
func (d HTTP) Creates() bool {
	_, ok := d.requests[nameCreate]
	return ok
}

type httpConn struct {
	requests map[string]compiledRequest
	http     *http.Client
}

// Close implements load.Conn.
func (c *httpConn) Close() { c.http.CloseIdleConnections() }

// Do implements load.Conn.
func (c *httpConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	name := string(op.Kind)
	if op.Kind == load.CAS && op.Expect == 0 && op.ExpectValue == "" {
		name = nameCreate
	}
	template, ok := c.requests[name]
	if !ok {
		return load.Reply{Outcome: load.Refused, Final: true, Err: "the system file has no request " + name}
	}
	if template.By != "" || name == string(load.CAS) && op.Expect == 0 && uses(template.Request, valueRevision) {
		return c.readAndSwap(ctx, node, op)
	}
	if op.Expect == 0 && uses(template.Request, valueRevision) && name != nameCreate {
		return load.Reply{Outcome: load.Refused, Final: true, Err: "the client does not know the revision of the key"}
	}
	reply, _ := c.attempt(ctx, node, name, requestValues(node, *op), op)
	return reply
}

// attempt sends the request with this name. After a get, it also returns the key's revision as a cas must send it; "": there is none.
func (c *httpConn) attempt(ctx context.Context, node load.Node, name string, values map[string]string, op *load.Operation) (load.Reply, string) {
	template, err := c.requests[name].with(name, values)
	if err != nil {
		return load.Reply{Outcome: load.Refused, Final: true, Err: err.Error()}, ""
	}
	r := template.fill(values, op.Kind.Write())
	a, next, sent, err := c.follow(ctx, node, r)
	if err == nil && a.Unframed && template.readsBody && !turnsAway(a, r) {
		err = c.confirmEnd(ctx, node, op.Key)
	}
	switch {
	case err != nil && !sent:
		return load.Reply{Outcome: load.Refused, Err: err.Error()}, ""
	case err != nil:
		return load.Reply{Outcome: load.Unknown, Status: a.Status, Err: err.Error()}, ""
	case turnsAway(a, r):
		return load.Reply{Outcome: load.Refused, Status: a.Status, Next: next, Err: "redirect to " + a.Header.Get("Location")}, ""
	}
	outcome, revision, err := template.read(newResponse(a), op)
	reply := load.Reply{Outcome: outcome, Status: a.Status, Next: next}
	if err != nil {
		reply.Err = err.Error()
	} else if outcome != load.OK {
		reply.Err = "response " + driver.Excerpt(a.Body)
	}
	return reply, revision
}

// requestValues returns the values of the placeholders for an operation.
func requestValues(node load.Node, op load.Operation) map[string]string {
	return map[string]string{
		valueKey: op.Key, valueNew: op.Input, valueExpect: op.ExpectValue, valueRevision: strconv.FormatUint(op.Expect, 10), valueName: node.ID,
	}
}

// fill returns the HTTP request with these values for its placeholders. They are escaped in the path and in the body of a form.
func (r compiledRequest) fill(values map[string]string, write bool) web.Request {
	value := func(name string) string { return values[name] }
	escaped := func(name string) string { return strings.ReplaceAll(url.QueryEscape(values[name]), "+", "%20") }
	method, path, _ := strings.Cut(r.Send, " ")
	filled := web.Request{Method: method, Path: yamlfile.Expand(path, escaped), Body: yamlfile.Expand(r.Body, value), Write: write}
	filled.Header = map[string]string{"Accept-Encoding": "identity"}
	for name, text := range r.Headers {
		filled.Header[http.CanonicalHeaderKey(name)] = yamlfile.Expand(text, value)
	}
	if strings.HasPrefix(strings.ToLower(filled.Header["Content-Type"]), "application/x-www-form-urlencoded") {
		filled.Body = yamlfile.Expand(r.Body, escaped)
	}
	return filled
}

// read copies a response into the operation, and returns the key's revision as a text. An expression that fails makes the outcome unknown.
func (r compiledRequest) read(response response, op *load.Operation) (_ load.Outcome, revision string, _ error) {
	ok, err := evaluate[bool](r.ok, response)
	refused, refusedErr := evaluate[bool](r.refused, response)
	switch err := errors.Join(err, refusedErr); {
	case err != nil:
		return load.Unknown, "", err
	case refused:
		return load.Refused, "", nil
	case !ok:
		return load.Unknown, "", nil
	}
	value, err := evaluate[any](r.value, response)
	version, revisionErr := evaluate[any](r.revision, response)
	changed, changedErr := evaluate[bool](r.changed, response)
	if err := errors.Join(err, revisionErr, changedErr); err != nil {
		return load.Unknown, "", err
	}
	switch value.(type) {
	case nil:
		op.Output = ""
	case string, int, uint64: // a store may return the digits of a counter as a number
		op.Output = named.Text(value)
	default:
		return load.Unknown, "", fmt.Errorf("value is %v, which is not text", value)
	}
	if op.Revision = 0; version != nil {
		revision = named.Text(version)
	}
	// Only whole numbers go into the history, where they must rise. A text, such as an ETag, has no order.
	if _, isText := version.(string); !isText {
		if n, err := strconv.ParseUint(revision, 10, 64); err == nil {
			op.Revision = n
		}
	}
	op.Found = value != nil || op.Kind == load.Delete && changed
	op.Swapped = op.Kind == load.CAS && changed
	return load.OK, revision, nil
}

// evaluate returns the value of an expression, or the zero value if program is nil.
func evaluate[T any](program *vm.Program, response response) (value T, err error) {
	if program == nil {
		return value, nil
	}
	result, err := expr.Run(program, response)
	if err != nil {
		return value, fmt.Errorf("%s: %w", program.Source().String(), err)
	}
	value, _ = result.(T)
	return value, nil
}
