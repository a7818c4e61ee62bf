package zoo

import (
	"fmt"
	"strings"
)

// allConnections is the value of -zoo.only that chooses [connections].
const allConnections = "connections"

// connections returns the combinations whose service keeps its connections. Their reactions and faults occur only here: see app/pooled.go.
// A broken service also meets a similar fault that it survives, so that the two faults must differ.
func connections() []combination {
	all := []combination{
		{pooled: "serve", reaction: "repeats-after-close", fault: "close-reply"},
		{pooled: "serve", reaction: "repeats-after-close", fault: "lose-reply"},
		{pooled: "serve", reaction: "repeats-after-close", fault: "close"},
		{pooled: "serve", reaction: "reconnects", fault: "close-reply"},

		{pooled: "poll", reaction: "reconnects", fault: "throttle"},
		{pooled: "poll", reaction: "skips-throttled", fault: "throttle"},

		{pooled: "poll", reaction: "clings", fault: "forget"},
		{pooled: "poll", reaction: "reconnects", fault: "forget"},
		{pooled: "listen", reaction: "notices-late", fault: "forget", check: "hasty", recovery: "10s"},
		{pooled: "listen", reaction: "exits-late", fault: "forget", restart: "on-failure", recovery: "10s"},
		{pooled: "serve", reaction: "reconnects", fault: "forget", longestTimeout: "1m"},
		{pooled: "serve", reaction: "clings", fault: "forget", longestTimeout: "1m"},

		{pooled: "serve", reaction: "reconnects", fault: "close-idle"},
		{pooled: "serve", reaction: "leaks-ended", fault: "reset-idle"},
		{pooled: "listen", reaction: "listens-once", fault: "close-idle"},
		{pooled: "listen", reaction: "reconnects", fault: "reset-idle"},

		{pooled: "serve", reaction: "reconnects", fault: "outage-at-rest"},
		{pooled: "serve", reaction: "leaks-ended", fault: "outage-at-rest"},

		{pooled: "serve", reaction: "nests", fault: "flood"},
		{pooled: "serve", reaction: "reconnects", fault: "flood"},

		{pooled: "lease", reaction: "reconnects", fault: "long-pause", target: "app"},
		{pooled: "lease", reaction: "trusts-lease", fault: "long-pause", target: "app"},
	}
	kinds := map[string]string{"serve": "server", "poll": "worker", "listen": "worker", "lease": "workers"}
	for i := range all {
		all[i].fillFrom(combination{
			kind: kinds[all[i].pooled], style: "plain", start: "at-once", language: "go", restart: "no", load: "drivers", check: "instant",
			file: "system", recovery: "5s", longestTimeout: "none", target: "db",
		})
	}
	return all
}

func (c combination) isPooled() bool { return c.pooled != "" }

// forgetsHealthCheck reports whether the fault hits the connection that the service's health check needs.
func (c combination) forgetsHealthCheck() bool { return c.pooled == "serve" && c.fault == "forget" }

// pooledCommand gives a flood a pool that the usual drivers cannot fill. Otherwise there is one connection, which the fault must hit.
func pooledCommand(c combination, program string) []string {
	size := "1"
	if c.fault == "flood" {
		size = "8"
	}
	return []string{program, "pooled", "-does", c.pooled, "-reaction", c.reaction, "-pool", size}
}

func pooledScenario(c combination) string {
	const load = "await: {ops: 2}"
	return fmt.Sprintf("name: plan\nneeds: tests\ntimeline:\n  - %s\n  - %s\n  - %[1]s\n", load, strings.Join(pooledFault(c), "\n  - "))
}

func pooledFault(c combination) []string {
	const drain, resume = "{load: drain, name: rest}", "{load: resume, name: go-on}"
	switch {
	case c.fault == "outage-at-rest":
		return []string{drain, "kill: db", "{restart: db, after: 500ms}", resume}
	case c.fault == "flood":
		const delay = "{toxic: {from: app, to: db, type: latency, attributes: {latency: 300}}, name: fault}"
		return []string{delay, "load: flood", "{heal: fault, after: 2s}"}
	case c.fault == "long-pause":
		const pause = "{request: {from: app, to: db, name: PUT /orders/*, then: pause-caller}, name: fault}"
		return []string{pause, "skip: 20s", "{heal: fault, after: 1s}"}
	case c.forgetsHealthCheck():
		return []string{"request: {from: app, to: db, name: GET /open, idle: 50ms, then: forget}"}
	case c.pooled == "listen": // under load, its wait is seldom long enough to count as idle
		return []string{drain, fmt.Sprintf("request: {from: app, to: db, name: GET /open, idle: 500ms, then: %s}", c.fault), resume}
	case c.fault == "forget": // it counts only once a packet has vanished
		return []string{"request: {from: app, to: db, idle: 50ms, then: forget}", awaitLine("app", "lost the database")}
	case oneOf(c.fault, "close-idle", "reset-idle"):
		return []string{drain, fmt.Sprintf("request: {from: app, to: db, idle: 50ms, then: %s}", c.fault), resume}
	}
	return []string{fmt.Sprintf("request: {from: app, to: db, name: PUT /charges/*, then: %s}", c.fault)}
}

func pooledOracle(c combination) verdicts {
	if c.forgetsHealthCheck() && c.reaction == "clings" {
		return fail("the health check never gets another connection").saying("to be healthy")
	}
	switch c.reaction {
	case "repeats-after-close":
		if c.fault == "close-reply" {
			return fail("the database has done the charge that is repeated with a new key").saying("charged twice")
		}
		return pass("after a reset the key stays the same, and after a close before the request there is no first charge")
	case "trusts-lease":
		return fail("the other worker charges the order once the lease is over, and so does the paused one").saying("charged twice")
	case "skips-throttled":
		return fail("the throttled order is never charged").saying("1 orders are not charged")
	case "clings", "listens-once":
		return fail("the worker never hears of another order").saying("orders are not charged")
	case "leaks-ended", "nests":
		return fail("each later request waits for the pool for ever")
	case "exits-late":
		return pass("the worker exits on the time-out of the forgotten connection, and its restart policy brings it back in time")
	case "notices-late":
		return pass("the worker listens again within the time of recovery, and then charges all orders")
	}
	return pass("the system is sound under this fault")
}
