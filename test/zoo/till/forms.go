package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
)

// This file has the routes and the steps of tests that are like those of a site in a browser.

func (a *api) addForms(mux *http.ServeMux) {
	mux.Handle("POST /forms", redirectAfter(a.charge))
	mux.Handle("POST /eager-forms", redirectAfter(a.chargeAgainAfterError))
	mux.Handle("GET /notices/{id}", query(func(notice string) (string, error) { return notice, nil }))
	mux.HandleFunc("POST /sign-ups", a.signUp)
	mux.Handle("GET /receipts/{id}", query(a.onlyCharge))
}

// redirectAfter returns a form that leads to a page with a notice, also after an error.
func redirectAfter(work action) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		id, err := io.ReadAll(r.Body)
		notice := "thanks"
		if err != nil || work(string(id)) != nil {
			notice = "sorry"
		}
		http.Redirect(w, r, "/notices/"+notice, http.StatusSeeOther)
	}
}

// signUp refuses a name that is taken, with the status 200.
func (a *api) signUp(w http.ResponseWriter, r *http.Request) {
	action(func(id string) error {
		if _, isTaken := a.seats.LoadOrStore(id, true); isTaken {
			_, err := io.WriteString(w, "taken")
			return err
		}
		return a.charge(id)
	}).ServeHTTP(w, r)
}

// onlyCharge fails unless a customer has exactly one.
func (a *api) onlyCharge(id string) (string, error) {
	amounts, err := a.statement(id)
	if err == nil && len(strings.Fields(amounts)) != 1 {
		return "", errors.New("one row was expected")
	}
	return amounts, err
}

// submit posts a form, and compares the page that follows.
func (p peer) submit(route, want string) test {
	return func(id string) error {
		got, err := p.call("POST", route, id)
		if err == nil && got != want {
			return fmt.Errorf("the page says %q", got)
		}
		return err
	}
}

// repeatedIfBroken does what a browser does if it gets no reply.
func repeatedIfBroken(step test) test {
	return func(id string) error {
		err := step(id)
		if _, isBroken := errors.AsType[*url.Error](err); isBroken {
			return step(id)
		}
		return err
	}
}

// carelessly is a page that says "Saved" after any answer.
func carelessly(step test) test {
	return func(id string) error {
		_ = step(id) // the bug
		return nil
	}
}

// inTurns returns tests of which another one makes the calls in each run on a system, as under a random order.
func inTurns(names int, run test) (all []test) {
	for n := range names {
		all = append(all, func(id string) error {
			runs, _ := os.ReadFile(workFile("turns")) // the first run has no file
			var err error
			if len(runs)%names == n {
				err = run(id)
			}
			if n == names-1 {
				return errors.Join(err, os.WriteFile(workFile("turns"), append(runs, '.'), 0o644))
			}
			return err
		})
	}
	return all
}
