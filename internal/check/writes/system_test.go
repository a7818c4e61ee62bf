package writes

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/httpname"
	"whitewater/internal/network/request/statement"
	"whitewater/pkg/harness/record"
)

const login = "Basic hunter22"

// script makes up the requests of a run. Each takes 100 ms.
type script struct {
	now      int64
	login    string
	tally    *request.Tally
	tracker  *writelog.Tracker
	location string // of each reply with 201
	faults   []check.Fault
	skips    []record.Skip
	serve    func(target string) (int, string) // answers the requests that the harness repeats
}

func newScript() *script {
	tally := request.NewTally()
	key := tally.Summary().Key
	return &script{now: 1, login: login, tally: tally, tracker: writelog.NewTracker(func(t request.Token) request.Mark { return t.Mark(key) })}
}

func (s *script) wait(d time.Duration) { s.now += int64(d) }

func (s *script) add(r request.Record) {
	r.Sent = s.now
	s.wait(100 * time.Millisecond)
	r.Ended = s.now
	r = s.tally.Add(r)
	s.tracker.Add(&r)
}

func (s *script) fault(kind string) {
	s.faults = append(s.faults, check.Fault{Kind: kind, Nodes: []string{"db"}, From: s.now, To: s.now + int64(time.Second)})
	s.wait(2 * time.Second)
}

// call is a request of a client, as in "GET /a/1".
func (s *script) call(line, body string, status int, reply string) {
	method, target, _ := strings.Cut(line, " ")
	target, operation, _ := strings.Cut(target, " ")
	name := strings.TrimSpace(httpname.OfPath(method, target) + " " + operation)
	address, _ := url.Parse(target)
	r := request.Record{Outcome: request.OutcomeOfHTTP(status), Status: strconv.Itoa(status), Replied: s.now}
	r.Kind = request.Kind{From: record.Clients, To: "api", Port: 80, Protocol: "http", Name: name}
	r.Content.Targets(target, false)
	r.Content.Keeps(&http.Request{Method: method, URL: address, Header: http.Header{"Authorization": {s.login}}})
	r.Content.Carries([]byte(body))
	if status == http.StatusCreated {
		r.Content.Creates(s.location)
	}
	r.Content.Returns([]byte(reply))
	s.add(r)
}

// sql runs statements on one connection. A word before a colon says how one ends: open (its transaction), none (no row has changed),
// error, lost (its reply) or silent (the database sends no reply).
func (s *script) sql(statements ...string) {
	var session statement.Session
	connection := int(s.now)
	for _, text := range statements {
		how, rest, found := strings.Cut(text, ": ")
		if found {
			text = rest
		}
		r := request.Record{Connection: connection, Outcome: request.OK, Replied: s.now}
		run := session.Run(statement.PostgreSQL.Read(text))
		r.Kind = request.Kind{From: "api", To: "db", Protocol: "postgres", Name: run.Name}
		run.Show(pending{&r.Content}, []byte(text))
		switch how {
		case "none":
			r.Status = request.Empty
		case "error":
			r.Outcome, r.Status = request.Error, "23505"
		case "lost":
			r.Outcome = request.Closed
		case "silent":
			r.Outcome, r.Replied = request.Closed, 0
		}
		if how != "open" {
			r.Content.Has(request.EndsTransaction)
		}
		s.add(r)
	}
}

type pending struct{ *request.Content }

func (pending) Rename(string)               {}
func (pending) AlsoWrites(string)           {}
func (pending) HasBody(int64, int64)        {}
func (pending) Begin()                      {}
func (pending) End(request.Outcome, string) {}

// end returns the run as it is read from its folder.
func (s *script) end(t *testing.T) Run {
	t.Helper()
	calm := writelog.Calm{Before: s.faults[0].From, After: s.faults[len(s.faults)-1].To}
	reader := writelog.Reader{
		Now:   func() int64 { return s.now },
		Sleep: func(_ context.Context, d time.Duration) error { s.wait(d); return nil },
		Get: func(_ context.Context, get writelog.Get) (int, []byte) {
			if !strings.HasPrefix(get.Header.Get("Authorization"), login) {
				return http.StatusUnauthorized, nil
			}
			s.wait(time.Millisecond)
			status, body := s.serve(get.Target)
			return status, []byte(body)
		},
	}
	seen := s.tracker.Record(calm)
	seen.Resources = s.tracker.Reread(t.Context(), reader, calm, []int64{calm.Before})
	stored, err := json.Marshal(seen)
	run := Run{Start: 1, Faults: s.faults, Skips: s.skips}
	if err != nil || json.Unmarshal(stored, &run.Record) != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(stored), "hunter") || strings.Contains(string(stored), "ref-") {
		t.Errorf("a value is stored: %s", stored)
	}
	return run
}
