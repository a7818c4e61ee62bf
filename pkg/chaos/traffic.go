package chaos

import (
	"context"
	"slices"
	"time"
)

// TrafficSummary says what has reached the msgpack-rpc links. It helps to explain a fault that has no effect.
type TrafficSummary struct {
	Methods     []string `json:"methods"`     // of the messages so far, sorted; a link keeps as many as it has in its metrics
	Connections int      `json:"connections"` // open now
	AgeMS       int64    `json:"age_ms"`      // of the oldest such link; 0 if there is none
}

// Traffic returns what has reached the msgpack-rpc links.
func (s *Server) Traffic() TrafficSummary {
	s.mu.Lock()
	links := s.state.linksBetween(nil, nil, onlyRPC)
	s.mu.Unlock()
	t := TrafficSummary{Methods: []string{}}
	for _, l := range links {
		methods, since := l.SeenMethods()
		t.Methods = append(t.Methods, methods...)
		t.Connections += len(l.Connections())
		t.AgeMS = max(t.AgeMS, time.Since(since).Milliseconds())
	}
	slices.Sort(t.Methods)
	t.Methods = slices.Compact(t.Methods)
	return t
}

// Traffic returns what has reached the msgpack-rpc links.
func (c *Client) Traffic(ctx context.Context) (TrafficSummary, error) {
	return get[TrafficSummary](ctx, c, "/traffic")
}
