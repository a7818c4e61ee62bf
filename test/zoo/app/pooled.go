package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"time"
)

// lateNotice is how long a listener that "notices-late" or "exits-late" waits for a reply. It is shorter than the time for recovery.
const lateNotice = 4 * time.Second

// healthLimit is how long the health check waits for the database. It is longer than the time for recovery.
const healthLimit = 30 * time.Second

// pooled is a service that keeps its connections to the database.
type pooled struct {
	reaction string
	pool     pool
	spare    pool            // for the health check
	skipped  map[string]bool // orders; only the goroutine that works uses it
}

func runPooled(args []string) error {
	s := &pooled{spare: newPool(1), skipped: map[string]bool{}}
	flags := flag.NewFlagSet("pooled", flag.ExitOnError)
	does := flags.String("does", "poll", "serve, poll, listen or lease")
	size := flags.Int("pool", 1, "the most connections")
	flags.StringVar(&s.reaction, "reaction", "reconnects", "how it treats its connections and their errors")
	err := flags.Parse(args)
	if err != nil {
		return err
	}
	s.pool = newPool(*size)
	switch *does {
	case "serve":
		mux := http.NewServeMux()
		mux.HandleFunc("PUT /orders/{id}", s.serveOrder)
		mux.HandleFunc("GET /health", s.serveHealth)
		return http.ListenAndServe(serverPort, mux)
	case "poll":
		s.poll(s.chargeOnce)
	case "lease":
		owner := rand.Text()
		s.poll(func(id string) { s.chargeUnderLease(id, owner) })
	case "listen":
		s.listen()
	}
	return fmt.Errorf("a pooled service cannot %q", *does)
}

// take waits for a link. One that has ended while it was idle is made again.
func (s *pooled) take() *link {
	for {
		l := <-s.pool
		if s.reaction == "clings" || !l.hasEnded() {
			return l
		}
		s.lose(l, errors.New("an idle connection has ended"))
		if s.reaction != "leaks-ended" {
			return l
		}
	}
}

func (s *pooled) lose(l *link, err error) {
	fmt.Println("lost the database")
	if s.reaction == "exits-late" {
		log.Fatal(err)
	}
	log.Print(err)
	if s.reaction != "clings" {
		l.close()
	}
}

func (s *pooled) ask(method, path string) (string, error) {
	l := s.take()
	defer func() { s.pool <- l }()
	answer, err := l.ask(method, path, requestLimit)
	if err != nil {
		s.lose(l, err)
	}
	return answer, err
}

// charge sends a failed charge once more.
func (s *pooled) charge(id string) error {
	key := "first"
	_, err := s.ask("PUT", "/charges/"+id+"?key="+key)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errThrottled) && s.reaction == "skips-throttled":
		return err
	case errors.Is(err, io.EOF) && s.reaction == "repeats-after-close": // it assumes that the database has not read the request
		key = "second"
	}
	_, err = s.ask("PUT", "/charges/"+id+"?key="+key)
	return err
}

func (s *pooled) serveOrder(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	if s.reaction == "nests" { // it keeps one link while it waits for a second
		outer := s.take()
		defer func() { s.pool <- outer }()
		_, err := outer.ask("GET", "/charges/"+id, requestLimit)
		if err != nil {
			s.lose(outer, err)
		}
	}
	err := s.charge(id)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

func (s *pooled) serveHealth(w http.ResponseWriter, _ *http.Request) {
	l := <-s.spare
	defer func() { s.spare <- l }()
	_, err := l.ask("GET", "/open", healthLimit)
	if err != nil {
		s.lose(l, err)
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

func (s *pooled) poll(work func(id string)) {
	for {
		open, _ := s.ask("GET", "/open") // the next poll tries again
		for id := range strings.FieldsSeq(open) {
			work(id)
		}
		time.Sleep(pace)
	}
}

// chargeOnce leaves a failed order to the next poll, unless it takes the error for final.
func (s *pooled) chargeOnce(id string) {
	if s.skipped[id] {
		return
	}
	err := s.charge(id)
	if errors.Is(err, errThrottled) && s.reaction == "skips-throttled" {
		s.skipped[id] = true
	}
}

// chargeUnderLease may rely on its lease alone, and use a key of its own.
func (s *pooled) chargeUnderLease(id, owner string) {
	holder, err := s.ask("PUT", "/leases/"+id+"?owner="+owner)
	if err != nil || holder != owner {
		return
	}
	_, _ = s.ask("PUT", "/orders/"+id) // a note that the work has begun; it may be lost
	key := "first"
	if s.reaction == "trusts-lease" {
		key = owner
	}
	_, _ = s.ask("PUT", "/charges/"+id+"?key="+key) // the order stays open otherwise
}

// listen waits for orders on a link of its own.
func (s *pooled) listen() {
	limit := 1000 * time.Hour
	if s.reaction == "notices-late" || s.reaction == "exits-late" {
		limit = lateNotice
	}
	var l link
	for {
		open, err := l.ask("GET", "/open?wait=yes", limit)
		if err != nil {
			s.lose(&l, err)
			time.Sleep(pace)
		}
		if err != nil && s.reaction == "listens-once" {
			time.Sleep(limit)
		}
		for id := range strings.FieldsSeq(open) {
			s.chargeOnce(id)
		}
	}
}
