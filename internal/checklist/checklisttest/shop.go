package checklisttest

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/system"
)

const shop = `
name: shop
machines: true
tests: {suite: "true"}
roles:
  api: {command: [api], ports: {http: 80}, data: false, restart: always}
  pay: {command: [pay], ports: {http: 80}, data: false, restart: always}
  db: {command: [db], ports: {sql: 5432}}
`

// Repertoire returns the repertoire of the services api, pay and db, with some values of --faults.
func Repertoire(t testing.TB, faults ...string) repertoire.Repertoire {
	t.Helper()
	sys, err := system.Parse("shop.yaml", []byte(shop))
	if err != nil {
		t.Fatal(err)
	}
	without, err := repertoire.Choose(faults)
	if err != nil {
		t.Fatal(err)
	}
	return repertoire.Repertoire{System: sys, Without: without, Asked: repertoire.Asked(faults)}
}

// Connection returns requests that have succeeded. Those to db are SQL, and the others HTTP. A name that ends with "?" has found nothing.
// It has then changed nothing, unless it calls a function.
func Connection(from, to string, names ...string) (all []request.Record) {
	var transactions request.Transactions
	for _, name := range names {
		r := request.Record{Kind: request.Kind{From: from, To: to, Protocol: "http"}, Outcome: request.OK}
		if to == "db" {
			r.Protocol = "postgres"
		}
		r.Name = strings.TrimSuffix(name, "?")
		if r.Name != name {
			r.Status = request.Empty
		}
		if r.Name != name && !strings.Contains(name, "()") {
			r.Content.Has(request.ChangesNothing)
		}
		transactions.Answer(transactions.Ask(r.Name, protocols.Purpose(r.Kind), false), &r)
		all = append(all, r)
	}
	return all
}

// Shop returns the connections of one order.
func Shop() [][]request.Record {
	return [][]request.Record{
		Connection("clients", "api", "POST /orders"),
		Connection("api", "db", "SELECT FROM carts", "BEGIN", "INSERT INTO orders", "COMMIT after INSERT INTO orders"),
		Connection("api", "pay", "GET /rates", "POST /charges", "POST /receipts"),
		Connection("pay", "db", "INSERT INTO charges"),
	}
}

// Passes repeats some connections, one after the other, and gives their requests numbers and times.
func Passes(n int, connections ...[]request.Record) (all []request.Record) {
	for number := range n * len(connections) {
		for _, r := range connections[number%len(connections)] {
			r.Connection = number + 1
			r.Sent = int64(len(all)+1) * int64(time.Millisecond)
			r.Ended = r.Sent + 1
			all = append(all, r)
		}
	}
	return all
}

// Totals counts requests as a run does.
func Totals(records []request.Record) (s request.Summary) {
	places := map[request.Kind]int{}
	for _, r := range records {
		if _, found := places[r.Kind]; !found {
			places[r.Kind] = len(s.Totals)
			s.Totals = append(s.Totals, request.Total{Kind: r.Kind, Allows: []request.Action{request.Refuse, request.CutReply}})
		}
		served := &s.Totals[places[r.Kind]].Timeline
		if r.Phase == request.Starting {
			served = &s.Totals[places[r.Kind]].Start
		}
		if r.Status == request.Empty {
			served.Empty++
		} else {
			served.Others++
		}
		if r.Status == request.Empty && r.Change == request.Committed {
			served.EmptyEffects++
		}
	}
	return s
}
