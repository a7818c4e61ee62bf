package node

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	requestTime  = 5 * time.Second // how long a request waits for its command to be applied
	maxBodyBytes = 16 << 20
)

// handler returns the HTTP API for clients and for the harness.
func (s *service) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/sessions", func(w http.ResponseWriter, r *http.Request) {
		if result, ok := s.commit(w, r, command{Op: opSession}); ok {
			respond(w, http.StatusCreated, map[string]any{"session": strconv.Itoa(result.Index)})
		}
	})
	mux.HandleFunc("GET /v1/kv/{key}", s.get)
	for method, op := range map[string]string{http.MethodPut: opPut, http.MethodPost: opAppend, http.MethodDelete: opDelete} {
		mux.HandleFunc(method+" /v1/kv/{key}", func(w http.ResponseWriter, r *http.Request) { s.write(w, r, op) })
	}
	mux.HandleFunc("GET /v1/status", s.status)
	mux.HandleFunc("GET /v1/nodes", s.nodes)
	mux.HandleFunc("GET /metrics", s.metrics)
	return mux
}

func (s *service) get(w http.ResponseWriter, r *http.Request) {
	result, ok := s.commit(w, r, command{Op: opGet, Key: r.PathValue("key")})
	switch {
	case !ok:
	case result.Revision == 0:
		respond(w, http.StatusNotFound, map[string]any{"error": "not_found", "message": "the key does not exist"})
	default:
		w.Header().Set("ETag", strconv.Quote(strconv.Itoa(result.Revision)))
		_, _ = w.Write(result.Value) // fails only if the client has gone
	}
}

func (s *service) write(w http.ResponseWriter, r *http.Request, op string) {
	c := command{Op: op, Key: r.PathValue("key")}
	var err error
	if c.Value, err = io.ReadAll(http.MaxBytesReader(w, r.Body, maxBodyBytes)); err == nil {
		err = readHeaders(r, &c)
	}
	if err != nil {
		respond(w, http.StatusBadRequest, map[string]any{"error": "bad_request", "message": err.Error()})
		return
	}
	result, ok := s.commit(w, r, c)
	if !ok {
		return
	}
	body := map[string]any{"index": result.Index, "revision": result.Revision}
	code := http.StatusOK
	switch result.Status {
	case failed:
		code, body["error"] = http.StatusPreconditionFailed, "precondition_failed"
	case noSession:
		code, body["error"] = http.StatusGone, "session_expired"
	case tooOld:
		code, body["error"], body["outcome"] = http.StatusConflict, "sequence_too_old", "unknown"
	}
	if result.Replayed {
		w.Header().Set("Session-Replayed", "true")
	}
	respond(w, code, body)
}

// readHeaders reads the session and the condition of a write.
func readHeaders(r *http.Request, c *command) (err error) {
	if id := r.Header.Get("Session-Id"); id != "" {
		if c.Session, err = strconv.Atoi(id); err != nil {
			return fmt.Errorf("header Session-Id: %w", err)
		}
		if c.Seq, err = strconv.ParseUint(r.Header.Get("Session-Seq"), 10, 64); err != nil {
			return fmt.Errorf("header Session-Seq: %w", err)
		}
	}
	if r.Header.Get("If-None-Match") != "" {
		c.Op = opCAS
	}
	if match := r.Header.Get("If-Match"); match != "" {
		c.Op = opCAS
		if c.Expect, err = strconv.Atoi(strings.Trim(match, `"`)); err != nil {
			return fmt.Errorf("header If-Match: %w", err)
		}
	}
	return nil
}

// commit proposes a command and returns its result. On failure, it writes the error response itself and returns false.
func (s *service) commit(w http.ResponseWriter, r *http.Request, c command) (result, bool) {
	ctx, cancel := context.WithTimeout(r.Context(), requestTime)
	defer cancel()
	result, term, leads, err := s.propose(ctx, c)
	switch {
	case !leads:
		respond(w, http.StatusServiceUnavailable, map[string]any{"error": "not_leader", "outcome": "none", "message": "Start returned isLeader = false"})
	case err != nil:
		respond(w, http.StatusGatewayTimeout, map[string]any{"error": "timeout", "outcome": "unknown", "message": "the command was not applied in time"})
	default:
		w.Header().Set("Raft-Index", strconv.Itoa(result.Index))
		w.Header().Set("Raft-Term", strconv.Itoa(term))
		return result, true
	}
	return result, false
}

func respond(w http.ResponseWriter, code int, body map[string]any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body) // fails only if the client has gone
}
