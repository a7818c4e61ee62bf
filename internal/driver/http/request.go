package http

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/vm"

	"whitewater/internal/base/named"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// nameCreate is the name of the request for a cas on a key that must not exist.
const nameCreate = "create"

// The placeholders of a request.
const (
	valueKey      = "key"
	valueNew      = "value"
	valueExpect   = "expect"   // cas: the value that the key must have
	valueRevision = "revision" // cas: the revision that the key must have
	valueName     = "name"     // the node that gets the request
)

// response is what expressions can use.
type response struct {
	Status int               `expr:"status"`
	Body   string            `expr:"body"`
	JSON   any               `expr:"json"`   // the body; nil if it is not JSON
	Header map[string]string `expr:"header"` // by canonical name, such as Content-Type, and in lower case
}

func newResponse(a web.Answer) response {
	r := response{Status: a.Status, Body: string(a.Body), JSON: named.JSON(string(a.Body)), Header: map[string]string{}}
	for name, values := range a.Header {
		r.Header[name] = strings.Join(values, ", ")
		r.Header[strings.ToLower(name)] = r.Header[name]
	}
	return r
}

// headerNames lets expressions spell the name of a header in any case, as HTTP does: header["ETag"] reads Etag.
type headerNames struct{}

// Visit implements ast.Visitor.
func (headerNames) Visit(node *ast.Node) {
	member, ok := (*node).(*ast.MemberNode)
	if !ok {
		return
	}
	of, isVariable := member.Node.(*ast.IdentifierNode)
	if name, isText := member.Property.(*ast.StringNode); isVariable && isText && of.Value == "header" {
		name.Value = http.CanonicalHeaderKey(name.Value)
	}
}

// compiledRequest is a request whose expressions can be evaluated.
type compiledRequest struct {
	driver.Request
	ok, refused, value, revision, changed *vm.Program // nil: none
	readsBody                             bool
}

// bodyNames finds the names by which an expression reads the body.
var bodyNames = regexp.MustCompile(`\b(body|json)\b`)

// with returns the request with these values in its expressions.
func (r compiledRequest) with(name string, values map[string]string) (_ compiledRequest, problem error) {
	if !strings.Contains(r.OK+r.Refused+r.Value+r.Revision+r.Changed, "${") {
		return r, nil
	}
	filled := compile(r.Request, name, values, func(key string, err error) { problem = fmt.Errorf("request %s: %s: %w", name, key, err) })
	return filled, problem
}

// compile compiles the request's expressions, using defaults for missing ones. It calls wrong() for each invalid expression. Without
// values, an example stands for each placeholder.
func compile(r driver.Request, name string, values map[string]string, wrong func(key string, err error)) compiledRequest {
	// 206 has only a part of the value. After 202 the request may yet fail, so the judge accepts no failure that rests on it.
	ok, value := "status in 200..299 && status != 206", ""
	if name == string(load.Get) && r.Value == "" {
		ok, value = ok+" || status in [404, 410]", "status in [204, 404, 410] ? nil : body"
	} else if name == string(load.Get) {
		ok += " || status == 404"
	}
	replace := func(name string) string {
		if values == nil {
			return "status" // valid in quotes, after a dot, and as a number
		}
		return quotable(values[name])
	}
	c := compiledRequest{Request: r}
	for _, e := range []struct {
		key, text string
		into      **vm.Program
		kind      expr.Option
	}{
		{"ok", cmp.Or(r.OK, ok), &c.ok, expr.AsBool()},
		{"refused", r.Refused, &c.refused, expr.AsBool()},
		{"value", cmp.Or(r.Value, value), &c.value, expr.AsAny()},
		{"revision", r.Revision, &c.revision, expr.AsAny()},
		{"changed", r.Changed, &c.changed, expr.AsBool()},
	} {
		if e.text == "" {
			continue
		}
		program, err := expr.Compile(yamlfile.Expand(e.text, replace), expr.Env(response{}), expr.Patch(headerNames{}), e.kind)
		if err != nil {
			wrong(e.key, err)
		}
		*e.into, c.readsBody = program, c.readsBody || bodyNames.MatchString(e.text)
	}
	return c
}

// quotable returns a text that can stand between quotes of either kind in an expression.
func quotable(text string) string {
	return strings.NewReplacer(`\`, `\\`, `"`, `\x22`, `'`, `\x27`, "\n", `\n`).Replace(text)
}

// validateRequests reports mistakes in a file.
func validateRequests(s driver.Spec, v yamlfile.Value) {
	requests := s.Requests
	get, cas := requests[string(load.Get)], requests[string(load.CAS)]
	if get.Send == "" || len(requests) < 2 {
		v.Wrong("needs get and at least one kind of write, such as put")
	}
	names := []string{nameCreate}
	for _, kind := range load.Kinds() {
		names = append(names, string(kind))
	}
	for name, r := range requests {
		yamlfile.OneOf(v.At(name), "kind of operation", name, names)
		if r.By != "" {
			validateBy(v.At(name), name, requests)
		} else {
			validate(r, v.At(name), name)
		}
	}
	if _, create := requests[nameCreate]; create && cas.Send == "" {
		v.At(nameCreate).Wrong("is used only for a cas on a key that does not exist: add the request cas, or remove create")
	}
	switch {
	case cas.Send != "" && !uses(cas, valueRevision) && !uses(cas, valueExpect):
		v.At(string(load.CAS)).Wrong("compares nothing: write ${%s} or ${%s} into its request", valueExpect, valueRevision)
	case uses(cas, valueRevision) && get.Revision == "":
		v.At(string(load.Get)).Wrong("revision is missing: cas uses ${%s}", valueRevision)
	case !uses(cas, valueRevision) && get.Revision != "":
		v.At(string(load.Get), "revision").Wrong("not used: write ${%s} in cas, or remove this", valueRevision)
	}
}

func validate(r driver.Request, v yamlfile.Value, name string) {
	if method, path, _ := strings.Cut(r.Send, " "); method == "" || strings.ToUpper(method) != method || !strings.HasPrefix(path, "/") {
		v.At("send").Wrong("%q: write a method and a path, such as GET /kv/${key}", r.Send)
	}
	known := []string{valueKey, valueNew, valueExpect, valueRevision, valueName}
	v.At("send").Placeholders(r.Send, known)
	v.At("body").Placeholders(r.Body, known)
	for header, text := range r.Headers {
		v.At("headers", header).Placeholders(text, known)
	}
	for key, text := range map[string]string{"ok": r.OK, "refused": r.Refused, "value": r.Value, "revision": r.Revision, "changed": r.Changed} {
		v.At(key).Placeholders(text, known)
	}
	compile(r, name, nil, func(key string, err error) { v.At(key).Wrong("%v", err) })
	reads, changes := name == string(load.Get), slices.Contains([]string{string(load.CAS), string(load.Delete), nameCreate}, name)
	if changes && r.Changed == "" {
		v.At("changed").Wrong("missing: say which response means that the key was changed, such as status == 200")
	}
	for key, useless := range map[string]bool{"changed": !changes, "value": !reads, "revision": !reads} {
		if at := v.At(key); useless && at.Given() {
			at.Wrong("%s does not use it: remove it", name)
		}
	}
}

// uses reports whether the request contains the named placeholder.
func uses(r driver.Request, name string) bool {
	used := false
	for _, text := range append(slices.Collect(maps.Values(r.Headers)), r.Send, r.Body) {
		yamlfile.Expand(text, func(found string) string {
			used = used || found == name
			return ""
		})
	}
	return used
}
