package repertoiretest

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/system"
)

// Orders returns the system of examples/orders. The test must run three folders below the root of the module.
func Orders(t *testing.T) *system.System {
	const file = "../../../examples/orders/orders.yaml"
	text, readErr := os.ReadFile(file)
	sys, err := system.Parse(file, text)
	if err := errors.Join(readErr, err); err != nil {
		t.Fatal(err)
	}
	return sys
}

// OrderAims returns the aims at some requests of that system.
func OrderAims(r repertoire.Repertoire) (aims []repertoire.Aim) {
	totals := []request.Total{
		{Kind: request.Kind{From: "clients", To: "api", Protocol: "http", Name: "POST /orders"}, Timeline: request.Served{Others: 9}},
		{Kind: request.Kind{From: "clients", To: "db", Protocol: "postgres", Name: "only in the last check"}},
		{Kind: request.Kind{From: "migrate", To: "db", Protocol: "postgres", Name: "CREATE TABLE orders"}, Start: request.Served{Others: 1}, Allows: []request.Action{request.Refuse}},
	}
	for i := range 10 {
		kind := request.Kind{From: "worker", To: "db", Protocol: "postgres", Name: fmt.Sprint("SELECT FROM t", i)}
		totals = append(totals, request.Total{Kind: kind, Timeline: request.Served{Empty: i % 2, Others: 1}, Allows: []request.Action{request.Refuse}})
	}
	resting := []request.Kind{{From: "worker", To: "db", Name: request.AnyName}, {From: "worker", To: "db", Name: "LISTEN jobs"}}
	for _, a := range r.Aims(request.Summary{Totals: totals, Resting: resting}, nil) {
		aims = append(aims, repertoire.Aim{Aim: a})
	}
	return aims
}

// WithFaults returns the repertoire of that system for a value of --faults.
func WithFaults(t *testing.T, names ...string) repertoire.Repertoire {
	without, err := repertoire.Choose(names)
	if err != nil {
		t.Fatal(err)
	}
	return repertoire.Repertoire{System: Orders(t), Without: without, Asked: repertoire.Asked(names)}
}
