package chaos

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"whitewater/pkg/chaos/fault"
)

// routes returns the handlers of the control API by path, including those generated from kinds.
func (a *api) routes() map[string]methods {
	all := map[string]methods{
		"/version":                      {http.MethodGet: a.version},
		"/populate":                     {http.MethodPost: a.populate},
		"/upstreams":                    {http.MethodPost: a.setUpstreams},
		"/batch":                        {http.MethodPost: a.batch},
		"/proxies/{link}/faults":        {http.MethodPost: a.addLinkFault},
		"/proxies/{link}/faults/{name}": {http.MethodDelete: a.removeLinkFault},
	}
	add := func(path, method string, handle func(*http.Request) (apiResponse, error)) {
		if all[path] == nil {
			all[path] = make(methods)
		}
		all[path][method] = handle
	}
	for path, read := range a.reads() {
		add(path, http.MethodGet, func(r *http.Request) (apiResponse, error) {
			result, err := read(r)
			return apiResponse{http.StatusOK, result}, err
		})
	}
	for _, k := range kinds() {
		if k.path == "" {
			continue
		}
		add(k.path, k.method, a.change(k))
		if k.method == http.MethodPatch { // older Toxiproxy clients send POST instead of PATCH
			add(k.path, http.MethodPost, a.change(k))
		}
	}
	return all
}

// reads returns the GET handlers by path.
func (a *api) reads() map[string]func(r *http.Request) (any, error) {
	s := a.server
	always := func(read func() any) func(*http.Request) (any, error) {
		return func(*http.Request) (any, error) { return read(), nil }
	}
	return map[string]func(r *http.Request) (any, error){
		"/proxies":                      always(func() any { return s.Proxies() }),
		"/proxies/{link}":               func(r *http.Request) (any, error) { return s.Proxy(r.PathValue("link")) },
		"/proxies/{link}/connections":   func(r *http.Request) (any, error) { return s.Connections(r.PathValue("link")) },
		"/proxies/{link}/faults":        func(r *http.Request) (any, error) { return s.LinkFaults(r.PathValue("link")) },
		"/proxies/{link}/faults/{name}": func(r *http.Request) (any, error) { return s.linkFault(r.PathValue("link"), r.PathValue("name")) },
		"/proxies/{link}/toxics/{name}": func(r *http.Request) (any, error) { return s.Toxic(r.PathValue("link"), r.PathValue("name")) },
		"/proxies/{link}/toxics": func(r *http.Request) (any, error) {
			p, err := s.Proxy(r.PathValue("link"))
			return p.Toxics, err
		},
		"/faults":          always(func() any { return s.Faults() }),
		"/traffic":         always(func() any { return s.Traffic() }),
		"/presets":         always(func() any { return s.Presets() }),
		"/partitions":      always(func() any { return s.Partitions() }),
		"/groups":          always(func() any { return s.Groups() }),
		"/sources":         always(func() any { return s.Sources() }),
		"/watches":         always(func() any { return s.Watches() }),
		"/triggers":        always(func() any { return s.Triggers() }),
		"/triggers/{name}": func(r *http.Request) (any, error) { return s.Trigger(r.PathValue("name")) },
	}
}

// linkFault returns one message fault of a link.
func (s *Server) linkFault(link, name string) (fault.Fault, error) {
	faults, err := s.LinkFaults(link)
	if err != nil {
		return fault.Fault{}, err
	}
	for _, f := range faults {
		if f.Name == name {
			return f, nil
		}
	}
	return fault.Fault{}, ErrFaultNotFound.more(": %.64q", name)
}

// change returns the handler for the route of k. Routes under /proxies ignore unknown fields, as Toxiproxy does. Others reject them.
func (a *api) change(k kind) func(*http.Request) (apiResponse, error) {
	s := strict
	if strings.HasPrefix(k.path, "/proxies") {
		s = lenient
	}
	return func(r *http.Request) (apiResponse, error) {
		c, err := k.readRequest(r, s)
		if err != nil {
			return apiResponse{}, a.first(r, c, err)
		}
		result, err := a.server.applyOne(r.Context(), c)
		if err != nil {
			return apiResponse{}, a.first(r, c, err)
		}
		return apiResponse{k.status, result}, nil
	}
}

// readRequest returns the change that a request asks for.
func (k kind) readRequest(r *http.Request, s strictness) (Change, error) {
	var body []byte
	if k.body != none {
		var err error
		if body, err = readBody(r, s); err != nil {
			return nil, err
		}
		if body == nil && k.body != optional {
			return nil, ErrBadBody.more(": %v", io.EOF)
		}
	}
	c, err := k.fromRequest(r, body, s)
	return c, badBody(err)
}

// first returns the error that Toxiproxy would report first. A missing link, a missing toxic or a duplicate toxic takes precedence over
// err, an error in the request's fields. c is nil if the request has no valid body.
func (a *api) first(r *http.Request, c Change, err error) error {
	link := r.PathValue("link")
	if link == "" {
		return err
	}
	if _, missing := a.server.Proxy(link); missing != nil {
		return missing
	}
	if strings.Contains(r.Pattern, "/toxics/") {
		if _, missing := a.server.Toxic(link, r.PathValue("name")); missing != nil {
			return missing
		}
	}
	if add, ok := c.(AddToxic); ok && !errors.Is(err, ErrInvalidStream) && !errors.Is(err, ErrInvalidToxicType) {
		if _, missing := a.server.Toxic(link, add.Toxic.withDefaults().Name); missing == nil {
			return ErrToxicExists
		}
	}
	return err
}

// version answers as Toxiproxy does, with the same whitespace. It adds the version of chaosproxy as a second field.
func (a *api) version(*http.Request) (apiResponse, error) {
	text := fmt.Sprintf("{\"version\": %q, \"chaosproxy\": %q}\n", toxiproxyVersion, a.server.opts.Version)
	return apiResponse{http.StatusOK, verbatim{"application/json;charset=utf-8", text}}, nil
}

// populated is the response to /populate: all links, or an error and the links created before it.
type populated struct {
	Error   string  `json:"error,omitempty"`
	Status  int     `json:"status,omitempty"`
	Proxies []Proxy `json:"proxies"`
}

func (a *api) populate(r *http.Request) (apiResponse, error) {
	var proxies, done []Proxy
	err := readInto(r, &proxies, lenient)
	if err == nil {
		done, err = a.server.Populate(proxies)
	}
	if err != nil {
		e := statusOf(err)
		return apiResponse{e.Status, populated{Error: e.Text, Status: e.Status, Proxies: done}}, nil
	}
	return apiResponse{http.StatusCreated, populated{Proxies: done}}, nil
}

func (a *api) setUpstreams(r *http.Request) (apiResponse, error) {
	var body struct {
		Upstreams SetUpstreams `json:"upstreams"`
	}
	if err := readInto(r, &body, strict); err != nil {
		return apiResponse{}, err
	}
	changed, err := a.server.applyOne(r.Context(), body.Upstreams)
	return apiResponse{http.StatusOK, map[string]any{"proxies": changed}}, err
}

// batchRequest is the body of POST /batch.
type batchRequest struct {
	Changes Changes `json:"changes"`
}

// batchResponse is the response to POST /batch.
type batchResponse[Result any] struct {
	At      time.Time `json:"at"`
	Results []Result  `json:"results"` // the result of each change; null if it has none
}

func (a *api) batch(r *http.Request) (apiResponse, error) {
	var body batchRequest
	if err := readInto(r, &body, strict); err != nil {
		return apiResponse{}, err
	}
	if len(body.Changes) == 0 {
		return apiResponse{}, ErrMissingField.more(": changes")
	}
	applied, err := a.server.Apply(body.Changes...)
	return apiResponse{http.StatusOK, batchResponse[any]{applied.At, applied.Results}}, err
}

// addLinkFault is AddFault for the link in the path. It answers with the fault alone.
func (a *api) addLinkFault(r *http.Request) (apiResponse, error) {
	link := r.PathValue("link")
	var f fault.Fault
	if err := readInto(r, &f, strict); err != nil {
		return apiResponse{}, a.first(r, nil, err)
	}
	applied, err := a.server.Apply(AddFault{OnLinks(link), f})
	if err != nil {
		return apiResponse{}, a.first(r, nil, err)
	}
	return apiResponse{http.StatusOK, applied.Results[0].(AddedFault).Fault}, nil
}

func (a *api) removeLinkFault(r *http.Request) (apiResponse, error) {
	_, err := a.server.Apply(RemoveFault{r.PathValue("link"), r.PathValue("name")})
	return apiResponse{status: http.StatusNoContent}, err
}
