package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

const (
	databasePort = ":5000"
	serverPort   = ":8080"
	databaseURL  = "http://db" + databasePort

	// pace is the time between two polls, and between two requests of the load.
	pace = 250 * time.Millisecond
	// requestLimit must be long enough that only a fault makes a request time out.
	requestLimit = 2 * time.Second
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 {
		log.Fatal("usage: app database|service|pooled|scripts|drive|check|suite [ARGUMENT]…")
	}
	go exitOnSIGTERM()
	err := runPart(os.Args[1], os.Args[2:])
	if err != nil {
		log.Fatal(err)
	}
}

func runPart(part string, args []string) error {
	switch {
	case part == "service":
		return runService(args)
	case part == "pooled":
		return runPooled(args)
	case part == "suite":
		return runSuite(args)
	case len(args) != 1:
		return fmt.Errorf("%s needs one argument", part)
	case part == "database":
		return runDatabase(args[0])
	case part == "drive":
		drive(args[0])
		return nil
	case part == "scripts":
		runScripts(args[0])
		return nil
	case part == "check":
		return check(args[0])
	}
	return fmt.Errorf("there is no part %q", part)
}

func exitOnSIGTERM() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	<-signals
	os.Exit(0)
}

// statusError is a status of HTTP other than 200.
type statusError int

func (e statusError) Error() string { return fmt.Sprint(int(e), " ", http.StatusText(int(e))) }

// call makes one request, and returns the body of a successful reply.
func call(method, url string) (string, error) {
	client := http.Client{Timeout: requestLimit, Transport: &http.Transport{DisableKeepAlives: true}}
	if strings.Contains(url, "wait=") {
		client.Timeout = 0
	}
	return callWith(&client, method, url)
}

func callWith(client *http.Client, method, url string) (string, error) {
	request, err := http.NewRequest(method, url, nil)
	if err != nil {
		return "", err
	}
	reply, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	if err != nil {
		return "", err
	}
	if reply.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %w", method, url, statusError(reply.StatusCode))
	}
	return strings.TrimSpace(string(body)), nil
}
