package kv

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

const (
	defaultListLimit = 100
	maxListLimit     = 1000
)

func (s *Service) get(w http.ResponseWriter, r *http.Request) error {
	values, err := query(r, "consistency")
	if err != nil {
		return err
	}
	key, err := s.key(r)
	if err != nil {
		return err
	}
	if err := s.awaitRead(values); err != nil {
		return err
	}
	item, present, at := s.machine.Get(key)
	setIndex(w, at.Index)
	if !present {
		return errNoKey()
	}
	setETag(w, item.Revision)
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Length", strconv.Itoa(len(item.Value)))
	_, _ = w.Write(item.Value) // fails only if the client has gone
	return nil
}

func errNoKey() *rejection { return reject(http.StatusNotFound, "not_found", "the key does not exist") }

// listBody is one page of keys.
type listBody struct {
	Index protocol.Index `json:"index"` // the applied index of the state that was read
	Keys  []listedKey    `json:"keys"`
	Next  string         `json:"next,omitempty"` // set if there are more keys; pass it as the "after" parameter to get the next page
}

type listedKey struct {
	Key      string         `json:"key"` // escaped for use in a path or a query
	Revision protocol.Index `json:"revision"`
	Bytes    int            `json:"bytes"`
}

func (s *Service) list(w http.ResponseWriter, r *http.Request) error {
	values, err := query(r, "prefix", "after", "limit", "consistency")
	if err != nil {
		return err
	}
	limit, err := number(values, "limit", defaultListLimit, 1, maxListLimit)
	if err != nil {
		return err
	}
	if err := s.awaitRead(values); err != nil {
		return err
	}
	items, more, at := s.machine.List(values.Get("prefix"), values.Get("after"), int(limit))
	setIndex(w, at.Index)
	page := listBody{Index: at.Index, Keys: make([]listedKey, 0, len(items))}
	for _, item := range items {
		page.Keys = append(page.Keys, listedKey{Key: escape(item.Key), Revision: item.Revision, Bytes: len(item.Value)})
	}
	if more {
		page.Next = page.Keys[len(page.Keys)-1].Key
	}
	writeJSON(w, http.StatusOK, page)
	return nil
}

// escape escapes everything except letters, digits and - _ . ~
func escape(key string) string { return strings.ReplaceAll(url.QueryEscape(key), "+", "%20") }

// awaitRead returns when the state machine can be read with the consistency that the query asks for.
func (s *Service) awaitRead(values url.Values) error {
	consistency := values.Get("consistency")
	switch {
	case consistency == "stale":
		return nil
	case values.Has("consistency") && consistency != "linearizable":
		return badRequest("consistency=%q must be linearizable (the default) or stale", consistency)
	}
	return s.linearize(s.deadlines.after(time.Now()))
}

// linearize returns when a read of the state machine is linearizable (§8).
func (s *Service) linearize(ctx context.Context) error {
	index, err := s.replica.ReadIndex(ctx)
	switch {
	case err == nil:
	case errors.Is(err, raft.ErrStopped):
		return unavailable("stopping", "%v", err)
	case errors.Is(err, raft.ErrOverloaded):
		return unavailable("overloaded", "%v", err)
	case ctx.Err() != nil:
		return unavailable("no_leader", "no leader confirmed the request before the timeout")
	case errors.Is(err, raft.ErrNoLeader):
		return unavailable("no_leader", "%s", noLeader(s.replica.Status()))
	default:
		return unavailable("no_leader", "%v", err)
	}
	if err := s.machine.WaitApplied(ctx, index); err != nil {
		return unavailable("overloaded", "this node has applied entry %d, and the request needs entry %d", s.machine.Applied().Index, index)
	}
	return nil
}
