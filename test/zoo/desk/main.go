package main

import (
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
)

// store has the steps of a booking, and counts the bookings of an order.
type store struct {
	steps []func(order string) error
	count func(order string) (int, error)
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: desk script|logged|sql|test")
	}
	err := runPart(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
}

func runPart(part string) error {
	switch part {
	case "test":
		return testBookedOnce()
	case "script":
		return serve(scriptStore())
	case "logged":
		return serve(loggedStore())
	case "sql":
		return serveSQL()
	}
	return fmt.Errorf("there is no part %q", part)
}

func serve(s store) error {
	return http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		count, err := s.book(rand.Text())
		if err != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, count)
	}))
}

func (s store) book(order string) (count int, err error) {
	for _, step := range s.steps {
		if err := step(order); err != nil {
			return 0, err
		}
	}
	return s.count(order)
}

// retried repeats a step once after an error.
func retried(step func(string) error) func(string) error {
	return func(order string) error {
		if step(order) == nil {
			return nil
		}
		return step(order)
	}
}

func testBookedOnce() error {
	client := http.Client{Transport: &http.Transport{}} // without a proxy
	reply, err := client.Get("http://api:8080/booking") // a POST would get faults of its own
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	count, err := io.ReadAll(reply.Body)
	if err == nil && string(count) != "1" {
		return fmt.Errorf("%s: want 1 booking, got %s", reply.Status, count)
	}
	return err
}
