package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

const (
	// firstOrder is charged by each start, so that there is always a write to repeat.
	firstOrder = "order-0"
	// lateReconnect is the back-off of the reaction "reconnects-late".
	lateReconnect = 5 * time.Second
	// reapTime is how long the reaction "reaps" takes. The last checks begin before it is over.
	reapTime = 10 * time.Second
	// crashLoopLife is how long a later start works under the reaction "crash-loops".
	crashLoopLife = 1500 * time.Millisecond
	// longJob is the time for one order in the style "long-jobs", and mostJobs the number of orders after which a worker "recycles" itself.
	longJob, mostJobs = 12 * time.Second, 6
)

// service is the part under test.
type service struct {
	style     string
	reaction  string
	language  string
	jobs      int    // only the goroutine that polls uses it
	hasRested bool   // likewise
	owner     string // identifies this process

	mu          sync.Mutex
	lost        bool      // a request has failed at some time
	resumeAt    time.Time // no request is made before this time
	mustRewrite bool
	orders      int // that it has got as a server

	failuresInARow int
	hasFailedOver  bool
}

func runService(args []string) error {
	s := &service{owner: rand.Text()}
	flags := flag.NewFlagSet("service", flag.ExitOnError)
	does := flags.String("does", "poll", "serve, poll, or end after one round")
	warmUp := flags.Duration("warm-up", 0, "how long the start takes")
	flags.StringVar(&s.style, "style", "plain", "a variant of its work or of its reaction")
	flags.StringVar(&s.reaction, "reaction", "reconnects", "what it does when it loses its database")
	flags.StringVar(&s.language, "language", "go", "the style of its errors: go, python, node or java")
	err := flags.Parse(args)
	if err != nil {
		return err
	}
	for began := time.Now(); time.Since(began) < *warmUp; {
		fmt.Println("loading")
		time.Sleep(pace)
	}
	untilDone(s.register)
	if s.style == "warms-cache" {
		warmCache()
	}
	switch *does {
	case "serve":
		if s.style == "sweeps" {
			go sweep()
		}
		if s.style == "tidies" {
			time.AfterFunc(tidiesAfter, tidy)
		}
		mux := http.NewServeMux()
		mux.HandleFunc("PUT /orders/{id}", s.serveOrder)
		mux.HandleFunc("PUT /gift", s.serveGift)
		mux.HandleFunc("PUT /session", s.serveLogin)
		mux.HandleFunc("DELETE /session", demandToken)
		mux.HandleFunc("GET /account", demandToken)
		return http.ListenAndServe(serverPort, mux)
	case "poll":
		if s.style == "backfills" {
			go backfill()
		}
		if s.style == "beats" {
			go repeat("/doubled")
		}
		for {
			untilDone(s.chargeOpenOrders)
			time.Sleep(pace)
		}
	case "end":
		untilDone(s.chargeOpenOrders)
		return nil
	}
	return fmt.Errorf("a service cannot %q", *does)
}

// repeat asks the database for a path for ever, whatever it answers.
func repeat(path string) {
	for {
		_, _ = call("GET", databaseURL+path)
		time.Sleep(pace)
	}
}

// sweep polls until its first error.
func sweep() {
	for {
		_, err := call("GET", databaseURL+"/doubled")
		if err != nil {
			return
		}
		time.Sleep(pace)
	}
}

// backfill makes a fixed number of requests, which take longer than the harness watches at first.
func backfill() {
	for range 24 {
		untilDone(func() error {
			_, err := call("GET", databaseURL+"/doubled")
			return err
		})
		time.Sleep(pace)
	}
}

func untilDone(step func() error) {
	for step() != nil {
		time.Sleep(pace)
	}
}

// register is the service's first request. It takes a lock that is never released, by which a later start knows that it is not the first.
func (s *service) register() error {
	host, err := os.Hostname()
	if err != nil {
		log.Fatal(err)
	}
	owner, err := s.ask("PUT", "/locks/"+host+"?owner="+s.owner)
	if err != nil {
		return err
	}
	if owner != s.owner && s.reaction == "crash-loops" {
		time.AfterFunc(crashLoopLife, func() { log.Fatal("an earlier process still holds the lock") })
	}
	return s.charge(firstOrder)
}

func (s *service) serveOrder(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	if s.answersByItself(w) {
		return
	}
	err := s.charge(id)
	s.greet(id)
	switch {
	case err != nil && s.reaction == "retries":
		err = s.charge(id)
	case err != nil && s.reaction == "reaps":
		untilDone(func() error { return s.place(id) })
		go s.reap(id)
	case err != nil && s.reaction == "charges-again":
		_, err = s.ask("PUT", "/charges/"+id+"?key=second")
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	fmt.Println("worked")
}

// reap leaves an order open while it removes leases, and then charges it. No request to the server causes those removals.
func (s *service) reap(id string) {
	for began := time.Now(); time.Since(began) < reapTime; {
		_, _ = s.ask("DELETE", "/leases")
		time.Sleep(pace / 10)
	}
	fmt.Println("reaped")
	untilDone(func() error { return s.charge(id) })
}

func (s *service) place(id string) error {
	_, err := s.ask("PUT", "/orders/"+id)
	return err
}

func (s *service) chargeOpenOrders() error {
	path := "/open"
	if s.style == "pushed" {
		path += "?wait=yes"
	}
	open, err := s.ask("GET", path)
	if err != nil {
		return err
	}
	if s.style == "stalls" && s.lost { // only this goroutine has changed it
		return nil
	}
	for id := range strings.FieldsSeq(open) {
		if s.style == "long-jobs" {
			time.Sleep(longJob)
		}
		err = s.work(id)
		if err != nil {
			return err
		}
		s.jobs++
		if s.style == "recycles" && s.jobs == mostJobs {
			os.Exit(0)
		}
	}
	fmt.Println("worked")
	s.rest()
	return nil
}

func (s *service) charge(id string) error {
	_, err := s.ask("PUT", "/charges/"+id+"?key=first")
	return err
}

// ask makes a request to the database, and reacts if it fails.
func (s *service) ask(method, path string) (string, error) {
	if !s.connected() {
		return "", errors.New("not connected")
	}
	answer, err := call(method, s.database()+path)
	s.countFailures(err)
	if err == nil {
		err = s.rewrite()
	}
	if err != nil {
		s.react(err)
	}
	return answer, err
}

func (s *service) connected() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	gaveUp := s.lost && s.style == "refuses"
	return !gaveUp && !time.Now().Before(s.resumeAt)
}

// rewrite is the bug of the reaction "repeats-write": it sends an old charge again, with a new idempotency key.
func (s *service) rewrite() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.mustRewrite {
		return nil
	}
	_, err := call("PUT", databaseURL+"/charges/"+firstOrder+"?key="+s.owner)
	if err != nil {
		return err
	}
	s.mustRewrite = false
	fmt.Println("repeated a write")
	return nil
}

func (s *service) react(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lost = true
	fmt.Println("lost the database")
	switch s.reaction {
	case "exits-0":
		os.Exit(0)
	case "exits-1", "crash-loops":
		log.Fatal(err)
	case "panics", "asserts":
		if s.style == "derefs-nil" {
			crash(s.language, s.style, err)
		}
		crash(s.language, s.reaction, err)
	case "hangs":
		if s.style == "refuses" || s.style == "stalls" || s.style == "sweeps" {
			break
		}
		if s.style == "errs" {
			repeat("/open?group=gone")
		}
		time.Sleep(1000 * time.Hour) // with the mutex, so that all other requests hang too
	case "reconnects-late":
		if time.Now().After(s.resumeAt) {
			s.resumeAt = time.Now().Add(lateReconnect)
		}
	case "repeats-write":
		s.mustRewrite = true
	}
	log.Print(caught(s.language, err))
}
