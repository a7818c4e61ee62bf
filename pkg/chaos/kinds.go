package chaos

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
)

// kinds lists every kind of change: its name in a batch, a trigger, an event and a record; its request in the control API; and
// the status of the response. The client, the routes of the API, the JSON of Changes and "ctl change" follow from this list.
//
// In a path, {x} stands for the JSON field x of the change. The first argument of define holds the defaults for absent fields.
func kinds() []kind {
	const ok, created, noContent = http.StatusOK, http.StatusCreated, http.StatusNoContent
	return []kind{
		define(Create{Enabled: true}, "create", "POST /proxies", all, created),
		define(Update{}, "update", "PATCH /proxies/{link}", all, ok),
		define(Delete{}, "delete", "DELETE /proxies/{link}", none, noContent),
		define(SetUpstreams{}, "set_upstreams", "", none, ok), // POST /upstreams has a different body: see routes.go
		define(ResetConnections{}, "reset_connections", "", none, ok),
		define(Reset{}, "reset", "POST /reset", none, noContent),

		define(AddToxic{}, "add_toxic", "POST /proxies/{link}/toxics", "toxic", ok),
		define(UpdateToxic{}, "update_toxic", "PATCH /proxies/{link}/toxics/{name}", all, ok),
		define(RemoveToxic{}, "remove_toxic", "DELETE /proxies/{link}/toxics/{name}", none, noContent),

		define(AddFault{}, "add_fault", "POST /faults", all, ok),
		define(RemoveFault{}, "remove_fault", "DELETE /faults/{name}", none, ok),
		define(Release{}, "release", "POST /faults/{name}/release", optional, ok),
		define(AddPreset{}, "add_preset", "POST /presets/{name}", all, ok),
		define(RemovePreset{}, "remove_preset", "DELETE /presets/{name}", none, ok),

		define(Partition{}, "partition", "POST /partitions", all, ok),
		define(Heal{}, "heal", "DELETE /partitions/{name}", none, ok),
		define(HealAll{}, "heal_all", "DELETE /partitions", none, ok),
		define(PutGroup{}, "put_group", "PUT /groups/{name}", all, ok),
		define(RemoveGroup{}, "remove_group", "DELETE /groups/{name}", none, noContent),
		define(PutSource{}, "put_source", "PUT /sources/{name}", all, ok),
		define(RemoveSource{}, "remove_source", "DELETE /sources/{name}", none, noContent),

		define(AddWatch{}, "add_watch", "POST /watches", all, created),
		define(RemoveWatch{}, "remove_watch", "DELETE /watches/{name}", none, noContent),
		define(AddTrigger{}, "add_trigger", "POST /triggers", all, created),
		define(RemoveTrigger{}, "remove_trigger", "DELETE /triggers/{name}", none, noContent),
	}
}

// Values of kind.body, which says what the HTTP request body contains. Any other value names the one field that is sent as the body.
const (
	none     = ""
	all      = "*" // the fields that are not in the path
	optional = "?" // like `all`, but the body may be empty
)

// kind is one type of change.
type kind struct {
	name         string
	method, path string // the HTTP route for this kind of change; "": none
	body         string // none, all, optional, or a field
	status       int
	of           reflect.Type

	read       func(text []byte, s strictness) (Change, error)
	apply      func(Change, *step) (any, error)
	readResult func(text []byte) (any, error)
}

func define[C ChangeOf[R], R any](defaults C, name, request, body string, status int) kind {
	method, path, _ := strings.Cut(request, " ")
	return kind{
		name: name, method: method, path: path, body: body, status: status, of: reflect.TypeFor[C](),
		read: func(text []byte, s strictness) (Change, error) {
			c := defaults
			err := decode(text, &c, s)
			return c, err
		},
		apply: func(c Change, st *step) (any, error) { return c.(C).apply(st) },
		readResult: func(text []byte) (any, error) {
			var r R
			err := json.Unmarshal(text, &r)
			return r, err
		},
	}
}

func kindOf(c Change) (kind, error) {
	all := kinds()
	i := slices.IndexFunc(all, func(k kind) bool { return k.of == reflect.TypeOf(c) })
	if i < 0 {
		return kind{}, fmt.Errorf("%T is not a change", c)
	}
	return all[i], nil
}

func kindNamed(name string) (kind, error) {
	var names []string
	for _, k := range kinds() {
		if k.name == name {
			return k, nil
		}
		names = append(names, k.name)
	}
	return kind{}, fmt.Errorf("unknown change %q: use one of %s", name, strings.Join(names, ", "))
}

// pathFields returns the names of the {placeholders} in k.path.
func (k kind) pathFields() []string {
	var names []string
	for segment := range strings.SplitSeq(k.path, "/") {
		if name, ok := strings.CutPrefix(segment, "{"); ok {
			names = append(names, strings.TrimSuffix(name, "}"))
		}
	}
	return names
}

// fromRequest returns the change that a request asks for. body is nil if the request has no body and needs none.
func (k kind) fromRequest(r *http.Request, body []byte, s strictness) (Change, error) {
	fields := make(map[string]json.RawMessage)
	switch {
	case (k.body == all || k.body == optional) && body != nil:
		if err := json.Unmarshal(body, &fields); err != nil {
			return nil, err
		}
		if fields == nil { // the body is null
			fields = make(map[string]json.RawMessage)
		}
	case k.body != none && k.body != optional:
		fields[k.body] = body
	}
	for _, name := range k.pathFields() {
		value, err := encode(r.PathValue(name))
		if err != nil {
			return nil, err
		}
		if given, ok := fields[name]; ok && s == strict && string(given) != string(value) {
			return nil, fmt.Errorf("%s %s: the path says %s", name, given, value)
		}
		fields[name] = value
	}
	text, err := encode(fields)
	if err != nil {
		return nil, err
	}
	return k.read(text, s)
}

// request returns the path and the body for sending c to the route of k. ok is false if there is no route, or the route cannot express c.
func (k kind) request(c Change) (path string, body any, ok bool) {
	var fields map[string]json.RawMessage
	text, err := encode(c)
	if k.path == "" || err != nil || json.Unmarshal(text, &fields) != nil {
		return "", nil, false
	}
	path = k.path
	for _, name := range k.pathFields() {
		var value string
		if json.Unmarshal(fields[name], &value) != nil || value == "" {
			return "", nil, false
		}
		path = strings.Replace(path, "{"+name+"}", url.PathEscape(value), 1)
		delete(fields, name)
	}
	switch k.body {
	case all, optional:
		return path, fields, true
	case none:
		return path, nil, len(fields) == 0
	}
	body = fields[k.body]
	delete(fields, k.body)
	return path, body, len(fields) == 0
}
