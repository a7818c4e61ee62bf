package zoo

import "fmt"

// allSuites is the value of -zoo.only that chooses [suites].
const allSuites = "suites"

// suites returns the combinations whose load and check is a plain test suite. Many need a study, so they are not crossed with other values.
// Some reactions occur only here: a server sends a failed charge again, with the same key if it "retries", or a new one if it "charges-again".
// One that "limits-burst" answers 429 after many orders, and one that "leaks-slots" after its first error.
func suites() []combination {
	all := []combination{
		{suite: "fresh", kind: "server", reaction: "charges-again", fault: "request", file: "compose"},
		{suite: "slow", kind: "server", reaction: "charges-again", fault: "request"},
		{suite: "cleans-first", kind: "server", reaction: "charges-again", fault: "request"},
		{suite: "flaky", kind: "server", reaction: "charges-again", fault: "request"},
		{suite: "many", kind: "server", reaction: "charges-again", fault: "request"},
		{suite: "sleeps-first", kind: "server", reaction: "charges-again", fault: "request"},
		{suite: "retries-anew", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "fresh", kind: "server", reaction: "hangs", fault: "kill"},
		{suite: "fresh", kind: "servers", reaction: "hangs", fault: "request", style: "refuses"},
		{suite: "polling", kind: "worker", reaction: "hangs", fault: "partition", style: "stalls"},

		{suite: "fresh", kind: "server", reaction: "retries", fault: "request"},
		{suite: "expects-error", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "redirected", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "rpc", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "fixed", kind: "server", reaction: "reconnects", fault: "power", file: "compose"},
		{suite: "slow", kind: "server", reaction: "reconnects", fault: "partition"},
		{suite: "flaky", kind: "server", reaction: "reconnects", fault: "kill"},
		{suite: "polling", kind: "worker", reaction: "reconnects", fault: "partition"},
		{suite: "retries", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "polling", kind: "worker", reaction: "reconnects-late", fault: "partition", recovery: "15s"},
		{suite: "many", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "cleans-last", kind: "server", reaction: "reconnects", fault: "request"},

		{suite: "fresh", kind: "server", reaction: "limits-burst", fault: "request"},
		{suite: "fresh", kind: "server", reaction: "leaks-slots", fault: "request"},

		{suite: "own-message", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "goes-on", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "logs-out", kind: "server", reaction: "reconnects", fault: "request"},
		{suite: "asserts-softly", kind: "server", reaction: "reconnects", fault: "request"},
	}
	usual := combination{
		style: "plain", start: "at-once", language: "go", restart: "no", load: "suite", check: "none",
		file: "system", recovery: "5s", longestTimeout: "none", target: "db",
	}
	for i := range all {
		all[i].fillFrom(usual)
	}
	return all
}

func (c combination) hasSuite() bool { return c.suite != "" }

// suiteCommand returns the line for the shell that runs the suite.
func suiteCommand(c combination, program string) string {
	return fmt.Sprintf("%s suite -style %s -kind %s", program, c.suite, c.kind)
}

// suiteOracle follows docs/guides/suite.md.
func suiteOracle(c combination) verdicts {
	switch {
	case c.reaction == "charges-again", c.suite == "retries-anew":
		return fail("a test sees a double charge, but not if the first charge is lost").saying("got 2 charges, want 1")
	case c.reaction == "reconnects-late":
		return pass("a test gives up waiting for a worker that comes back in time").saying("may only have waited too briefly")
	case c.reaction == "hangs":
		return fail("the suite never again passes several times in a row")
	case c.reaction == "limits-burst":
		return unknown("the system is sound, but the suite uses up a limit that calibration does not reach").saying("raise that rate limit")
	case c.reaction == "leaks-slots":
		return fail("after one error, the server takes each order for one too many").saying("429")
	case c.suite == "many":
		return pass("one test of many trips over its own order").saying("only the other 40 tests have judged")
	case c.suite == "cleans-last":
		return unknown("the system is sound, but an interrupted test leaves an order behind").saying("never passes again after it was interrupted")
	case c.suite == "own-message":
		return pass("the test has compared a 503, which needs no experiment").notSaying("calibrat")
	case c.suite == "asserts-softly":
		return pass("the test misses its receipt after a 503, whether the order was charged or not")
	case c.suite == "logs-out":
		return pass("a cleanup gets the same status as a test, but fails none").saying("TestAccount failed").notSaying("DELETE /session")
	case c.suite == "goes-on":
		return pass("the system is sound, but two tests go on after a refused login").
			saying("the test had gone on after an unexpected error").
			saying("an earlier request of that pass had failed")
	}
	return pass("the system is sound, and the suite fails only by itself, or while a service is away")
}
