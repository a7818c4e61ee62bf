package main

import (
	"errors"
	"net/http"
)

// serveGift reports errors in unusual ways: a bad request gets a 500, and with "back" a failure gets a redirect, as in OAuth.
func (s *service) serveGift(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("size") == "none" {
		http.Error(w, "no such size", http.StatusInternalServerError)
		return
	}
	_, err := call("PUT", databaseURL+"/charges/gift?key=gift")
	if err == nil {
		return
	}
	s.react(err)
	if back := r.FormValue("back"); back != "" {
		http.Redirect(w, r, back+"?error=server_error", http.StatusSeeOther)
		return
	}
	http.Error(w, "no database", http.StatusInternalServerError)
}

// testGift must follow another request, which keeps the outages of a calibration from showing how it fails.
func (s suite) testGift() error {
	url := publishedServer + "/gift"
	if s.style == "redirected" {
		url += "?back=" + publishedDatabase + "/charges/none"
	} else if _, err := call("PUT", url+"?size=none"); err == nil {
		return errors.New("a gift without a size was accepted")
	}
	if reply, err := call("PUT", url); err != nil || reply != "" {
		return errors.New("there is no gift")
	}
	return nil
}
