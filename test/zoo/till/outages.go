package main

import (
	"errors"
	"net/http"
	"time"
)

// This file has sound routes whose errors come later than the fault, or inside a 200.

// openTime is how long the circuit breaker stays open.
const openTime = 700 * time.Millisecond

func (a *api) addOutages(mux *http.ServeMux) {
	mux.Handle("POST /guarded-orders", a.chargeOnceAfter(a.openBreaker))
	mux.Handle("GET /guarded-statements/{id}", query(a.statementUnlessOpen))
	mux.Handle("POST /pooled-orders", a.chargeOnceAfter(a.connectAgain))
	mux.Handle("GET /pooled-statements/{id}", query(func(id string) (string, error) { return a.pay.call("GET", "/pooled-charges/"+id, "") }))
	mux.HandleFunc("POST /orders/graphql", a.chargeOrReportInside)
}

// chargeOnceAfter returns a route that gets over an error, after a step of its client. It asks the provider before it charges again.
func (a *api) chargeOnceAfter(step func() error) action {
	return func(id string) error {
		if a.charge(id) == nil {
			return nil
		}
		stepErr := step()
		amounts, err := a.statement(id)
		err = errors.Join(stepErr, err)
		if err != nil || amounts != "" {
			return err
		}
		return a.charge(id)
	}
}

func (a *api) openBreaker() error {
	a.openUntil.Store(time.Now().Add(openTime).UnixNano())
	return nil
}

func (a *api) statementUnlessOpen(id string) (string, error) {
	if time.Now().UnixNano() < a.openUntil.Load() {
		return "", errors.New("the circuit breaker is open")
	}
	return a.statement(id)
}

// connectAgain makes the provider forget the other connections of the pool.
func (a *api) connectAgain() error {
	_, err := a.pay.call("GET", "/new-pool", "")
	return err
}

func (a *api) chargeOrReportInside(w http.ResponseWriter, r *http.Request) {
	answer := `{"data": {"order": "made"}}`
	if a.charge(r.URL.Query().Get("id")) != nil {
		answer = `{"data": null, "errors": [{"message": "the provider is down"}]}`
	}
	_, _ = w.Write([]byte(answer)) // the client may be gone
}

// orderByGraphQL compares only the data of its reply.
func (p peer) orderByGraphQL(id string) error {
	answer, err := p.call("POST", "/orders/graphql?id="+id, `{"query": "mutation Order { order }"}`)
	if err == nil && answer != `{"data": {"order": "made"}}` {
		return errors.New("there is no order")
	}
	return err
}
