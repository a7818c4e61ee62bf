package main

import (
	"errors"
	"fmt"
	"net/http"
)

// serveLogin answers with a token.
func (s *service) serveLogin(w http.ResponseWriter, _ *http.Request) {
	token, err := s.ask("PUT", "/locks/session?owner=customer")
	if err != nil {
		http.Error(w, "no database", http.StatusServiceUnavailable)
		return
	}
	fmt.Fprintln(w, token)
}

func demandToken(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("token") == "" {
		http.Error(w, "log in first", http.StatusUnauthorized)
	}
}

// testLoginAsPytest fails as `assert reply.status_code == 200, "cannot log in"` does.
// It cleans up in any case, so a refused login is not its last request.
func testLoginAsPytest() error {
	_, err := call("PUT", publishedServer+"/session")
	if refusal, hasStatus := errors.AsType[statusError](err); hasStatus {
		err = fmt.Errorf("AssertionError: cannot log in\nassert %d == 200", refusal)
	}
	return errors.Join(err, removeOrders())
}

// failuresOfTestify is what assert.NoError and a later assert.True print.
const failuresOfTestify = `
        	Error:      	Received unexpected error:
        	            	%w
    shop_test.go:2:
        	Error:      	Should be true`

// runPastLogin has two tests that go on after one failed login, so that the refusal cannot explain both.
// A failed order ends it early, which keeps the outages of a calibration from showing how they fail.
func (s suite) runPastLogin() error {
	err := runTest("TestOrder", s.testOrder)
	if err != nil {
		return err
	}
	var token string
	login := runTest("TestLogin", func() (err error) {
		token, err = call("PUT", publishedServer+"/session")
		if err != nil {
			return fmt.Errorf(failuresOfTestify, err)
		}
		return nil
	})
	if s.style == "logs-out" { // a cleanup, whose error fails no test
		_, _ = call("DELETE", publishedServer+"/session?token="+token)
	}
	account := runTest("TestAccount", func() error {
		_, err := call("GET", publishedServer+"/account?token="+token)
		return err
	})
	return errors.Join(login, account)
}
