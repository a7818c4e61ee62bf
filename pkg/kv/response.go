package kv

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// rejection is an error response.
type rejection struct {
	status     int
	retryAfter bool
	body       rejectionBody
}

type rejectionBody struct {
	Error    string          `json:"error"` // a stable code
	Message  string          `json:"message"`
	Outcome  string          `json:"outcome"` // outcomeNone or outcomeUnknown
	Leader   *leaderBody     `json:"leader,omitempty"`
	Revision *protocol.Index `json:"revision,omitempty"` // the key's current one, if a condition failed
}

type leaderBody struct {
	ID  protocol.NodeID `json:"id"`
	URL string          `json:"url"`
}

const (
	outcomeNone    = "none"    // the request had no effect and will have none
	outcomeUnknown = "unknown" // the request may have had an effect, or may still have one
)

func (r *rejection) Error() string { return r.body.Error + ": " + r.body.Message }

// reject returns a rejection of a request that had no effect.
func reject(status int, code, format string, args ...any) *rejection {
	return &rejection{status: status, body: rejectionBody{Error: code, Message: fmt.Sprintf(format, args...), Outcome: outcomeNone}}
}

func badRequest(format string, args ...any) *rejection {
	return reject(http.StatusBadRequest, "bad_request", format, args...)
}

func tooLarge(format string, args ...any) *rejection {
	return reject(http.StatusRequestEntityTooLarge, "too_large", format, args...)
}

func unavailable(code, format string, args ...any) *rejection {
	r := reject(http.StatusServiceUnavailable, code, format, args...)
	r.retryAfter = true
	return r
}

// unknown returns a rejection of a request that may have had an effect, or may still have one.
func unknown(status int, code, format string, args ...any) *rejection {
	r := reject(status, code, format, args...)
	r.body.Outcome = outcomeUnknown
	return r
}

// notLeader redirects a request to the leader. If no leader is known, the client must try again later.
func notLeader(status raft.Status) *rejection {
	if status.Leader == "" || status.Leader == status.ID || status.LeaderURL == "" {
		return unavailable("no_leader", "%s", noLeader(status))
	}
	redirect := reject(http.StatusTemporaryRedirect, "not_leader", "the leader is %s at %s", status.Leader, status.LeaderURL)
	redirect.body.Leader = &leaderBody{ID: status.Leader, URL: status.LeaderURL}
	return redirect
}

func isNoLeader(err error) bool {
	r, ok := errors.AsType[*rejection](err)
	return ok && r.body.Error == "no_leader"
}

// noLeader explains why a node knows no leader.
func noLeader(status raft.Status) string {
	if _, member := status.Configuration.Member(status.ID); member {
		return "no leader is known"
	}
	if len(status.Configuration.Members) == 0 {
		return "this node is not a member yet: add it with POST /v1/members at the leader"
	}
	return "this node is not a member: stop it, or add it with POST /v1/members at the leader"
}

// discardTime limits how long the rest of a refused request is read.
const discardTime = 5 * time.Second

// refuse writes the error that a handler returned, and then reads the rest of the request for a moment. If the connection
// closed while the client still sends, the client would get a broken pipe instead of the response.
func refuse(w http.ResponseWriter, r *http.Request, err error) {
	connection := http.NewResponseController(w)
	_ = connection.EnableFullDuplex() // HTTP/1 only: the response does not wait for the request's body
	writeRejection(w, r, err)
	if r.Body == http.NoBody || r.Header.Get("Expect") != "" { // with Expect, the client has not sent the body yet
		return
	}
	// Errors are ignored: they mean that the client has gone or is too slow.
	_ = connection.Flush()
	_ = connection.SetReadDeadline(time.Now().Add(discardTime))
	_, _ = io.Copy(io.Discard, r.Body)
}

// writeRejection writes the error that a handler returned. It panics if that is not a *rejection.
func writeRejection(w http.ResponseWriter, request *http.Request, err error) {
	r, ok := errors.AsType[*rejection](err)
	if !ok {
		panic(fmt.Sprintf("handler returned %T (%v), not a rejection", err, err))
	}
	if r.body.Leader != nil {
		w.Header().Set("Location", r.body.Leader.URL+request.URL.RequestURI())
	}
	if r.retryAfter {
		w.Header().Set("Retry-After", "1")
	}
	if r.body.Revision != nil && *r.body.Revision > 0 {
		setETag(w, *r.body.Revision)
	}
	writeJSON(w, r.status, r.body)
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails only if the client has gone
}

func setETag(w http.ResponseWriter, revision protocol.Index) {
	w.Header().Set("ETag", `"`+strconv.FormatUint(uint64(revision), 10)+`"`)
}
