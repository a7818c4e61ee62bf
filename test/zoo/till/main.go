package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"time"
)

func main() {
	log.SetFlags(0)
	err := runPart(os.Args[1:])
	if err != nil {
		log.Fatal(err)
	}
}

func runPart(args []string) error {
	switch {
	case len(args) == 1 && args[0] == "pay":
		return http.ListenAndServe(":5000", newProvider())
	case len(args) == 1 && args[0] == "vault":
		return serveVault()
	case len(args) == 1 && args[0] == "worker":
		return pollVault()
	case len(args) == 2 && args[0] == "api":
		return http.ListenAndServe(":8080", newAPI(args[1]))
	case len(args) == 2 && args[0] == "suite":
		return runSuite(args[1])
	case len(args) == 1 && args[0] == "go-test":
		return runGoTest()
	}
	return fmt.Errorf("got %q, want pay, vault, worker, api FOLDER, suite NAME or go-test", args)
}

// peer is a server, as one of its clients sees it.
type peer struct {
	url     string
	timeout time.Duration
}

// call returns the body of a successful reply. Each request has its own connection, so that net/http never repeats one.
func (p peer) call(method, path, body string) (string, error) {
	request, err := http.NewRequest(method, p.url+path, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	request.Close = true
	client := http.Client{Timeout: p.timeout}
	reply, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %s", method, path, reply.Status)
	}
	answer, err := io.ReadAll(reply.Body)
	return string(answer), err
}

// action is a route that takes an identifier as its body.
type action func(id string) error

func (a action) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	id, err := io.ReadAll(r.Body)
	if err == nil {
		err = a(string(id))
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
	}
}

// query is a route that has an identifier in its path.
type query func(id string) (string, error)

func (q query) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	answer, err := q(r.PathValue("id"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	fmt.Fprint(w, answer)
}
