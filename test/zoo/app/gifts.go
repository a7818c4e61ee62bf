package main

import (
	"errors"
	"io"
	"net/http"
)

// serveGift reports errors in unusual ways: a bad request gets a 500, and with "back" a failure gets a redirect, as in OAuth.
// With "rpc" it gets a status of success, and the code of the database's exception.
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
	if r.FormValue("rpc") != "" {
		_, _ = io.WriteString(w, `{"jsonrpc": "2.0", "id": 1, "error": {"code": "HY000"}}`)
		return
	}
	http.Error(w, "no database", http.StatusInternalServerError)
}

// testGift must follow another request, which keeps the outages of a calibration from showing how it fails.
func (s suite) testGift() error {
	url := publishedServer + "/gift"
	switch s.style {
	case "redirected":
		url += "?back=" + publishedDatabase + "/charges/none"
	case "rpc":
		url += "?rpc=yes"
	default:
		if _, err := call("PUT", url+"?size=none"); err == nil {
			return errors.New("a gift without a size was accepted")
		}
	}
	if reply, err := call("PUT", url); err != nil || reply != "" {
		return errors.New("there is no gift")
	}
	return nil
}
