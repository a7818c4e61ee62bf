package kv

import (
	"fmt"
	"net/http"
	"runtime/debug"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"whitewater/pkg/raft/protocol"
)

// Service is a node's HTTP API.
type Service struct {
	options    Options
	machine    *Machine
	replica    Replica
	metrics    *metrics
	routes     map[string]route // by path
	subtrees   map[string]route // by path prefix, which ends in a slash
	deadlines  deadlines        // timeouts for reads and writes
	stopping   atomic.Bool
	leadership *broadcast // sends when the leader changes
	commits    commitWatch
}

// route has the handler for each method of a path.
type route map[string]handler

// handler writes a response, or returns a *rejection.
type handler func(w http.ResponseWriter, r *http.Request) error

// NewService returns the API of a replica and its state machine, and registers its metrics.
func NewService(machine *Machine, replica Replica, options Options) (*Service, error) {
	if err := options.Validate(); err != nil {
		return nil, fmt.Errorf("kv options: %w", err)
	}
	options = options.WithDefaults()
	m, err := newMetrics(options.Metrics, machine, options.Now)
	if err != nil {
		return nil, fmt.Errorf("register kv metrics: %w", err)
	}
	s := &Service{options: options, machine: machine, replica: replica, metrics: m, leadership: newBroadcast()}
	s.deadlines.timeout = options.RequestTimeout
	exposition := promhttp.HandlerFor(options.Metrics, promhttp.HandlerOpts{EnableOpenMetrics: true})
	s.routes = map[string]route{
		"/":                   {http.MethodGet: noQuery(s.root)},
		"/v1/kv":              {http.MethodGet: s.counted("list", s.list)},
		"/v1/sessions":        {http.MethodPost: s.counted("session_create", noQuery(s.createSession))},
		"/v1/status":          {http.MethodGet: noQuery(s.status)},
		"/v1/nodes":           {http.MethodGet: noQuery(s.nodes)},
		"/v1/log":             {http.MethodGet: s.log},
		"/v1/snapshot":        {http.MethodGet: s.unlessStopping(s.backup), http.MethodPost: noQuery(s.unlessStopping(s.snapshot))},
		"/v1/leader/transfer": {http.MethodPost: noQuery(s.unlessStopping(s.transfer))},
		"/v1/members":         {http.MethodGet: noQuery(s.members), http.MethodPost: noQuery(s.unlessStopping(s.changeMembers))},
		"/livez":              {http.MethodGet: s.livez},
		"/readyz":             {http.MethodGet: s.readyz},
		"/metrics":            {http.MethodGet: plain(exposition)},
	}
	s.subtrees = map[string]route{
		"/v1/kv/": {
			http.MethodGet:    s.counted("get", s.get),
			http.MethodPut:    s.countedBy(putOperation, noQuery(s.put)),
			http.MethodPost:   s.counted("append", s.append),
			http.MethodDelete: s.counted("delete", noQuery(s.delete)),
		},
		"/v1/sessions/": {http.MethodDelete: s.counted("session_delete", noQuery(s.deleteSession))},
		"/v1/members/":  {http.MethodDelete: noQuery(s.unlessStopping(s.removeMember))},
		"/readyz/":      {http.MethodGet: s.readyCheck},
		"/debug/pprof/": pprofRoute(),
	}
	return s, nil
}

// Stop makes the service reject new client requests. Requests in progress continue.
func (s *Service) Stop() { s.stopping.Store(true) }

// LeadershipChanged must be called after each change of leader or term, with the new term and whether this node leads.
// It fails the waiting writes that this node can no longer commit. A late call is harmless.
func (s *Service) LeadershipChanged(term protocol.Term, leading bool) {
	s.leadership.send()
	s.machine.proposals.lost(term, leading, s.replica.Status().CommitIndex)
}

// ServeHTTP implements http.Handler. A panic in a handler ends the process: see Options.OnPanic.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	defer func() {
		if v := recover(); v != nil {
			s.options.OnPanic(v, debug.Stack())
		}
	}()
	if err := s.admit(w, r); err != nil {
		refuseAccess(w, r, err)
		return
	}
	s.setHeaders(w)
	if err := s.dispatch(w, r); err != nil {
		refuse(w, r, err)
	}
}

// dispatch calls the handler for the request's path and method.
func (s *Service) dispatch(w http.ResponseWriter, r *http.Request) error {
	found, ok := s.find(r.URL.Path)
	if !ok {
		return reject(http.StatusNotFound, "not_found", "no such path: %s", r.URL.Path)
	}
	method := r.Method
	if method == http.MethodHead {
		method = http.MethodGet
	}
	handle, ok := found[method]
	if !ok {
		w.Header().Set("Allow", found.allow())
		return reject(http.StatusMethodNotAllowed, "method_not_allowed", "%s does not support %s: use %s", r.URL.Path, r.Method, found.allow())
	}
	return handle(w, r)
}

func (s *Service) find(path string) (route, bool) {
	if found, ok := s.routes[path]; ok {
		return found, true
	}
	for prefix, found := range s.subtrees {
		if strings.HasPrefix(path, prefix) {
			return found, true
		}
	}
	return nil, false
}

// counted measures a client's requests, and rejects them once the service is stopping. op is their label in the metrics.
func (s *Service) counted(op string, handle handler) handler {
	return s.countedBy(func(*http.Request) string { return op }, handle)
}

// countedBy is like counted, with a label that depends on the request.
func (s *Service) countedBy(op func(*http.Request) string, handle handler) handler {
	handle = s.unlessStopping(handle)
	return func(w http.ResponseWriter, r *http.Request) error {
		began := time.Now()
		recorder := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		if err := handle(recorder, r); err != nil {
			refuse(recorder, r, err)
		}
		s.metrics.observe(op(r), recorder.status, time.Since(began))
		return nil
	}
}

func (s *Service) unlessStopping(handle handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := s.refuseIfStopping(); err != nil {
			return err
		}
		return handle(w, r)
	}
}

func (s *Service) refuseIfStopping() error {
	if s.stopping.Load() {
		return unavailable("stopping", "this node is stopping")
	}
	return nil
}

// noQuery rejects requests with query parameters.
func noQuery(handle handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if _, err := query(r); err != nil {
			return err
		}
		return handle(w, r)
	}
}

// plain wraps an http.Handler.
func plain(h http.Handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		h.ServeHTTP(w, r)
		return nil
	}
}

func (r route) allow() string {
	var methods []string
	for _, m := range []string{http.MethodGet, http.MethodPut, http.MethodPost, http.MethodDelete} {
		if r[m] != nil {
			methods = append(methods, m)
		}
		if m == http.MethodGet && r[m] != nil {
			methods = append(methods, http.MethodHead)
		}
	}
	return strings.Join(methods, ", ")
}

// setHeaders sets the headers that every response has. A handler calls it again if it has waited for the leader to change.
func (s *Service) setHeaders(w http.ResponseWriter) {
	known := s.replica.Leader()
	setPosition(w, protocol.Position{Index: s.machine.Applied().Index, Term: known.Term})
	w.Header().Set("Raft-Leader", string(known.Leader))
}

func setPosition(w http.ResponseWriter, at protocol.Position) {
	setIndex(w, at.Index)
	w.Header().Set("Raft-Term", strconv.FormatUint(uint64(at.Term), 10))
}

func setIndex(w http.ResponseWriter, index protocol.Index) {
	w.Header().Set("Raft-Index", strconv.FormatUint(uint64(index), 10))
}

// statusRecorder records the status code of a response.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

func (r *statusRecorder) WriteHeader(status int) {
	r.status = status
	r.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection.
func (r *statusRecorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }
