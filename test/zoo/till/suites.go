package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	// testLimit is how long an impatient test waits.
	testLimit = providerTimeout / 2
	// clientTimeout lets the service try twice.
	clientTimeout = 3 * providerTimeout
	pollPause     = 50 * time.Millisecond
)

func suites() map[string][]test {
	shop := peer{"http://localhost:8080", clientTimeout}
	pay := peer{"http://localhost:5000", clientTimeout}
	chargedOnce := pay.hasOneCharge("/charges/")
	buy := func(route string) test { return steps(shop.post(route), chargedOnce) }
	job := func(route string) test { return steps(shop.post(route), shop.awaitJob, chargedOnce) }
	// The login looks like a check, so a checklist begins with such a test.
	unchecked := func(route string) test { return steps(shop.post(route), shop.logIn) }
	alwaysFails := lookElsewhere(chargedOnce)
	shared := newID()
	withSharedID := func(run test) test { return func(string) error { return run(shared) } }
	return map[string][]test{
		"long":                   {unchecked("/renewals"), buy("/orders"), buy("/renewals"), dawdle},
		"long-and-sound":         {buy("/orders"), withSharedID(shop.post("/gifts")), withSharedID(chargedOnce), dawdle},
		"long-with-a-pair":       {withSharedID(shop.post("/renewals")), withSharedID(chargedOnce), dawdle},
		"long-with-a-fixed-name": append(slices.Repeat([]test{buy("/orders")}, 9), shop.borrowSeat, dawdle),
		"one-route-retries":      {buy("/orders"), buy("/gifts"), buy("/renewals"), buy("/fees")},
		"renewal":                {steps(byName("api:8080").post("/renewals"), byName("pay:5000").hasOneCharge("/charges/"))},
		"upload":                 {byName("api:8080").upload},
		"one-test-counts":        {unchecked("/tickets"), unchecked("/tickets"), buy("/tickets"), unchecked("/tickets")},
		"count-through-service":  {steps(shop.post("/tickets"), shop.hasOneCharge("/statements/"))},
		"read-behind-login":      {steps(shop.logIn, shop.post("/orders"), shop.logIn, shop.hasOneCharge("/invoices/"))},
		"lost-upload":            {shop.upload},
		"two-seconds":            {buy("/tickets")},
		"late-job":               {job("/patient-jobs")},
		"dropped-job":            {job("/careless-jobs")},
		"doubled-job":            {job("/eager-jobs")},
		"time-limit":             {withTimeLimit(buy("/orders"))},
		"retried-renewal":        {withRetry(buy("/renewals")), alwaysFails},
		"retried-order":          {withRetry(buy("/orders")), alwaysFails},
		"live-price":             {shop.askPrice("/live/graphql")},
		"cached-price":           {shop.askPrice("/cached/graphql")},
		"skipped":                {func(id string) error { return errors.Join(shop.logIn(id), errSkipped) }},
		"open-breaker":           {steps(shop.post("/guarded-orders"), shop.hasOneCharge("/guarded-statements/"))},
		"dead-pool":              {steps(shop.post("/pooled-orders"), shop.hasOneCharge("/pooled-statements/"))},
		"graphql-error":          {steps(shop.orderByGraphQL, chargedOnce)},
		"double-gives-an-error":  {steps(shop.post("/renewals"), shop.hasOneCharge("/receipts/"))},
		"sorry-page":             {steps(shop.submit("/forms", "thanks"), chargedOnce)},
		"eager-form":             {steps(shop.submit("/eager-forms", "thanks"), chargedOnce)},
		"name-is-taken":          {steps(repeatedIfBroken(shop.submit("/sign-ups", "")), chargedOnce)},
		"browser-repeats":        {steps(repeatedIfBroken(shop.post("/orders")), chargedOnce)},
		"careless-page":          {steps(carelessly(shop.post("/orders")), chargedOnce), buy("/gifts")},
		"random-order":           inTurns(7, buy("/renewals")),
		"flaky":                  {buy("/orders"), flaky(buy("/gifts"), steps(shop.post("/gifts"), lookElsewhere(chargedOnce)))},
	}
}

// byName returns a peer for load scripts, which get no published ports.
func byName(address string) peer { return peer{"http://" + address, clientTimeout} }

// dawdle makes a suite so long that a checklist runs single tests.
func dawdle(string) error {
	time.Sleep(3 * time.Second)
	return nil
}

func (p peer) post(route string) test {
	return func(id string) error {
		_, err := p.call("POST", route, id)
		return err
	}
}

// askPrice looks only at the status, as a load generator does.
func (p peer) askPrice(route string) test {
	const requests = 20 // one run is enough to judge availability
	ask := func(string) error { return p.post(route)(`{"query": "query Price { price }"}`) }
	return steps(slices.Repeat([]test{ask}, requests)...)
}

// borrowSeat fails for good once it has not got to its end.
func (p peer) borrowSeat(string) error {
	_, err := p.call("POST", "/seats/1", "")
	if err == nil {
		_, err = p.call("DELETE", "/seats/1", "")
	}
	return err
}

func (p peer) logIn(id string) error {
	_, err := p.call("GET", "/accounts/"+id, "")
	return err
}

// hasOneCharge prints the amounts before their number, as testify's Len does.
func (p peer) hasOneCharge(route string) test {
	return func(id string) error {
		answer, err := p.call("GET", route+id, "")
		amounts := strings.Fields(answer)
		if err == nil && len(amounts) != 1 {
			return fmt.Errorf("%v: want 1 charge, got %d", amounts, len(amounts))
		}
		return err
	}
}

// lookElsewhere makes a check fail on a sound system, with the usual requests.
func lookElsewhere(check test) test {
	return func(string) error { return check("00000000-0000-4000-8000-000000000000") }
}

func (p peer) awaitJob(id string) error {
	for range testLimit / pollPause {
		state, err := p.call("GET", "/jobs/"+id, "")
		if err != nil || state == "finished" {
			return err
		}
		time.Sleep(pollPause)
	}
	return errors.New("the job is still open")
}

func (p peer) upload(id string) error {
	_, err := p.call("PUT", "/uploads/"+id, id)
	if err != nil {
		return err
	}
	content, err := p.call("GET", "/uploads/"+id, "")
	if err == nil && content != id {
		return fmt.Errorf("the upload has the content %q", content)
	}
	return err
}
