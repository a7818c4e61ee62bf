package main

import (
	"fmt"
	"net"
	"net/http"
	"time"
)

// This file has the services that break only in part, and sound ones that look like them.

// answersByItself counts an order, and answers it without the database if the reaction says so.
func (s *service) answersByItself(w http.ResponseWriter) bool {
	const poolSize, quota = 3, 8
	s.mu.Lock()
	defer s.mu.Unlock()
	s.orders++
	switch {
	case s.reaction == "limits-rate" && s.orders > quota:
		http.Error(w, "try again tomorrow", http.StatusTooManyRequests)
	case s.reaction == "limits-burst" && s.isOverLimit(), s.lost && s.reaction == "leaks-slots":
		fmt.Println("over the limit")
		http.Error(w, "try again later", http.StatusTooManyRequests)
	case s.lost && s.reaction == "hides-errors":
		fmt.Fprintln(w, `{"errors": ["the connection is closed"]}`)
	case s.lost && s.reaction == "keeps-dead-connection" && s.orders%poolSize == 0:
		http.Error(w, "the connection is closed", http.StatusServiceUnavailable)
	default:
		return false
	}
	return true
}

// isOverLimit allows more orders than a calibration makes. A minute after the last of them, it allows as many again. The caller holds mu.
func (s *service) isOverLimit() bool {
	const burst = 70
	if s.orders == burst {
		time.AfterFunc(time.Minute, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.orders = 0
		})
	}
	return s.orders > burst
}

// greet makes a write for ever fewer orders, and then for none, as a service does that mails each customer once.
func (s *service) greet(id string) {
	const lastNewCustomer = 20
	s.mu.Lock()
	isNew := s.orders%2 == 0 && s.orders <= lastNewCustomer
	s.mu.Unlock()
	if s.style == "greets" && isNew {
		_, _ = call("PUT", databaseURL+"/leases/"+id+"?owner="+s.owner)
	}
}

// tidiesAfter is the age at which a server "tidies". The harness has begun the load by then.
const tidiesAfter = 7 * time.Second

// tidy is a job that runs once in each process, and lasts for a few passes of a suite.
func tidy() {
	for range 40 {
		_, _ = call("DELETE", databaseURL+"/leases")
		time.Sleep(pace / 20)
	}
	fmt.Println("tidied")
}

// work does a job of a worker. After its first error, one that "drops-jobs" only files them under another name.
func (s *service) work(id string) error {
	if s.lost && s.reaction == "drops-jobs" { // only this goroutine has changed it
		_, err := s.ask("PUT", "/leases/"+id+"?owner=failed")
		return err
	}
	if s.style == "patient" {
		return s.chargePatiently(id)
	}
	return s.charge(id)
}

// patience is the timeout of a "patient" worker. It ends during the last checks of a run whose system promises no time.
const patience = 18 * time.Second

func (s *service) chargePatiently(id string) error {
	withoutProbes := net.Dialer{KeepAlive: -1} // a probe would find a dead connection sooner
	client := http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true, DialContext: withoutProbes.DialContext}}
	_, err := callWith(&client, "PUT", databaseURL+"/charges/"+id+"?key=first")
	if err != nil {
		s.react(err)
	}
	return err
}

// rest lets the last checks pass before a "patient" worker that "reconnects" polls again.
func (s *service) rest() {
	if s.style == "patient" && s.reaction == "reconnects" && s.lost && !s.hasRested { // only this goroutine has changed them
		s.hasRested = true
		time.Sleep(3 * time.Second)
	}
}

// warmCache makes the same request three times, at uneven intervals.
func warmCache() {
	for _, pause := range []time.Duration{0, pace, 8 * pace} {
		time.Sleep(pause)
		_, _ = call("GET", databaseURL+"/doubled")
	}
}
