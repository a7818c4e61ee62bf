package main

import (
	"errors"
	"flag"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const (
	// publishedDatabase and publishedServer are where a suite reaches the shop.
	publishedDatabase = "http://localhost" + databasePort
	publishedServer   = "http://localhost" + serverPort

	// quickStart and slowStart are how long a suite takes until its first request.
	quickStart, slowStart = 200 * time.Millisecond, time.Second
	// pollingTime is how long a test waits for a worker.
	pollingTime = 6 * pace
	// flakeEvery says which runs of a flaky suite fail. The first ones pass.
	flakeEvery = 5
)

// suite is the shop's end-to-end test. It knows nothing of faults.
type suite struct {
	style string
	kind  string
	run   int // counts from 1 on each system
}

// runSuite reports a failure in JUnit XML. A slow suite only prints it, as "go test" does.
func runSuite(args []string) error {
	var s suite
	flags := flag.NewFlagSet("suite", flag.ExitOnError)
	flags.StringVar(&s.style, "style", "fresh", "fresh, fixed, slow, flaky, polling, retries, retries-anew, cleans-first, cleans-last, many, pair, checks-last, racy, sleeps-first, expects-error, redirected, rpc, own-message, goes-on, logs-out or asserts-softly")
	flags.StringVar(&s.kind, "kind", "server", "the kind of service: server, servers or worker")
	err := flags.Parse(args)
	if err != nil {
		return err
	}
	s.run, err = countRun()
	if err != nil {
		return err
	}
	if s.style == "slow" {
		time.Sleep(slowStart)
	} else {
		time.Sleep(quickStart)
	}
	switch s.style {
	case "many":
		return s.runManyTests()
	case "pair":
		return s.runPair()
	case "sleeps-first":
		return s.runAfterSleeper()
	case "asserts-softly":
		return runTest("TestOrder", s.testOrderSoftly)
	case "goes-on", "logs-out":
		return s.runPastLogin()
	}
	err = s.testOrder()
	switch {
	case err == nil:
		return nil
	case s.style == "slow":
		return fmt.Errorf("--- FAIL: TestOrder (0.00s)\n    shop_test.go:1: %w", err)
	}
	report := fmt.Sprintf(`<testsuite><testcase name="TestOrder"><failure message="%s"/></testcase></testsuite>`, html.EscapeString(err.Error()))
	return errors.Join(err, saveReport(report))
}

func saveReport(report string) error {
	return os.WriteFile(filepath.Join(os.Getenv("WHITEWATER_WORK"), "junit.xml"), []byte(report), 0o644)
}

// countRun adds a byte to a file, and returns its size.
func countRun() (int, error) {
	file := filepath.Join(os.Getenv("WHITEWATER_WORK"), "runs")
	before, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return 0, err
	}
	return len(before) + 1, os.WriteFile(file, append(before, '.'), 0o644)
}

func (s suite) testOrder() error {
	const fixedID = "order-1"
	freshID := fmt.Sprint("order-", s.run)
	switch s.style {
	case "fixed":
		return s.order(fixedID)
	case "cleans-first":
		return inTurn(removeOrders, func() error { return s.firstOrder(fixedID) })
	case "cleans-last":
		return inTurn(func() error { return s.firstOrder(fixedID) }, removeOrders)
	case "expects-error", "redirected", "rpc":
		return inTurn(func() error { return s.order(freshID) }, s.testGift)
	case "own-message":
		return inTurn(func() error { return s.order(freshID) }, testLoginAsPytest)
	case "checks-last":
		_, first := call("PUT", publishedServer+"/orders/"+freshID+"-1")
		_, second := call("PUT", publishedServer+"/orders/"+freshID+"-2")
		return errors.Join(first, second, s.order(freshID))
	case "racy":
		return s.racyOrder(freshID)
	case "retries":
		return orderTwice(freshID, "first")
	case "retries-anew":
		return orderTwice(freshID, "second")
	case "flaky":
		if s.run%flakeEvery == 0 {
			return expectCharges(freshID, "1", 0) // it looks before it has ordered
		}
	}
	return s.order(freshID)
}

func inTurn(first, second func() error) error {
	err := first()
	if err != nil {
		return err
	}
	return second()
}

func removeOrders() error {
	_, err := call("DELETE", publishedDatabase+"/orders")
	return err
}

// firstOrder trips over an order with the same name.
func (s suite) firstOrder(id string) error {
	err := expectCharges(id, "0", 0)
	if err != nil {
		return err
	}
	return s.order(id)
}

// racyOrder stands for a test that seldom looks in time. On all systems together, it sees a double charge only once.
func (s suite) racyOrder(id string) error {
	err := s.order(id)
	if err == nil || !strings.HasPrefix(err.Error(), "got 2") {
		return err
	}
	if errors.Is(os.Mkdir("seen", 0o755), os.ErrExist) {
		return nil
	}
	return err
}

// orderTwice is a client that repeats the charge of a failed order itself. With another key than "first", it pays twice if only a reply was lost.
func orderTwice(id, key string) error {
	_, err := call("PUT", publishedServer+"/orders/"+id)
	if err != nil {
		_, err = call("PUT", publishedDatabase+"/charges/"+id+"?key="+key)
	}
	if err != nil {
		return err
	}
	return expectCharges(id, "1", 0)
}

func (s suite) order(id string) error {
	_, err := call("PUT", s.shop()+"/orders/"+id)
	if err != nil {
		return err
	}
	if s.style == "polling" {
		return expectCharges(id, "1", pollingTime)
	}
	return expectCharges(id, "1", 0)
}

// shop returns who takes the order. Replicas take turns, as behind a load balancer. A worker finds it in the database.
func (s suite) shop() string {
	switch s.kind {
	case "server":
		return publishedServer
	case "servers":
		hosts := strings.Split(os.Getenv("WHITEWATER_APP_HOST"), ",")
		return "http://" + hosts[s.run%len(hosts)] + serverPort
	}
	return publishedDatabase
}

func expectCharges(id, want string, patience time.Duration) error {
	began := time.Now()
	for {
		got, err := call("GET", publishedDatabase+"/charges/"+id)
		if err != nil || got == want {
			return err
		}
		if time.Since(began) >= patience {
			return fmt.Errorf("got %s charges, want %s", got, want)
		}
		time.Sleep(pace / 2)
	}
}
