package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"
)

// drive sends a few orders by a route: to each "server", as "open" orders to the database, or as orders that are "charged" already.
// By the route "few", the open orders are always the same three. A request may fail during a fault.
func drive(route string) {
	urls := []string{databaseURL + "/orders/%s"}
	switch route {
	case "charged":
		urls = []string{databaseURL + "/charges/%s?key=first"}
	case "server":
		urls = nil
		for host := range strings.SplitSeq(os.Getenv("WHITEWATER_APP_HOST"), ",") {
			urls = append(urls, "http://"+host+serverPort+"/orders/%s")
		}
	}
	began := time.Now()
	for i := 0; time.Since(began) < time.Second; i++ {
		for j, url := range urls {
			id := fmt.Sprintf("order-%s-%d-%d", os.Getenv("WHITEWATER_SEED"), i, j)
			if route == "few" {
				id = fmt.Sprint("order-", 1+i%3)
			}
			_, err := call("PUT", fmt.Sprintf(url, id))
			if err != nil {
				fmt.Println(err)
			}
		}
		time.Sleep(pace)
	}
}

// check fails unless each order is charged exactly once.
func check(style string) error {
	switch style {
	case "instant":
		return audit(0)
	case "patient":
		return audit(time.Hour)
	case "draining":
		found := audit(6 * time.Second) // longer than any sound service needs for an order
		_, err := call("DELETE", databaseURL+"/orders")
		return errors.Join(found, err)
	}
	return fmt.Errorf("there is no check %q", style)
}

func audit(patience time.Duration) error {
	doubled, err := call("GET", databaseURL+"/doubled")
	if err != nil {
		return err
	}
	if doubled != "" {
		return fmt.Errorf("charged twice: %s", doubled)
	}
	began := time.Now()
	for {
		open, err := call("GET", databaseURL+"/open")
		if err != nil || open == "" {
			return err
		}
		if time.Since(began) >= patience {
			return fmt.Errorf("%d orders are not charged", len(strings.Fields(open)))
		}
		time.Sleep(2 * pace)
	}
}
