package main

import (
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
)

// provider has no bug. It takes no idempotency key, so each request that arrives is a charge.
type provider struct {
	mu      sync.Mutex
	charges map[string]int // by customer

	hasForgottenPool atomic.Bool
}

func newProvider() http.Handler {
	p := &provider{charges: map[string]int{}}
	mux := http.NewServeMux()
	mux.Handle("POST /charges", action(p.add))
	mux.Handle("GET /charges/{id}", query(p.amounts))
	mux.Handle("GET /sessions/{id}", query(func(string) (string, error) { return "valid", nil }))
	mux.Handle("GET /ping", query(func(string) (string, error) { return "pong", nil }))
	mux.HandleFunc("GET /new-pool", func(http.ResponseWriter, *http.Request) { p.hasForgottenPool.Store(true) })
	mux.Handle("GET /pooled-charges/{id}", query(p.amountsOnOldConnection))
	return mux
}

// amountsOnOldConnection closes the first connection that is used after a new pool has begun.
func (p *provider) amountsOnOldConnection(id string) (string, error) {
	if p.hasForgottenPool.Swap(false) {
		panic(http.ErrAbortHandler)
	}
	return p.amounts(id)
}

func (p *provider) add(id string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.charges[id]++
	return nil
}

func (p *provider) amounts(id string) (string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return strings.Repeat("1200\n", p.charges[id]), nil
}
