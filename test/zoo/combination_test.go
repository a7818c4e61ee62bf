package zoo

import (
	"fmt"
	"slices"
	"strings"
)

// combination is one system with one fault. The values are those of dimensions.
type combination struct {
	kind, style, start, reaction, language, restart string
	load, check                                     string
	file, recovery, longestTimeout                  string
	fault, target                                   string

	suite  string // the style of the test suite, in those of [suites]
	pooled string // what the service does, in those of [connections]
}

// dimension is a field of a combination, and the values that it can have.
type dimension struct {
	name   string
	field  *string
	values string
}

func (c *combination) dimensions() [13]dimension {
	return [...]dimension{
		// "servers" and "workers" are two replicas. A "loop" is a job that its restart policy repeats.
		{"kind", &c.kind, "server servers worker workers job loop"},
		// A worker "beats" beside its polls, or waits until orders are "pushed". It "recycles" itself after some jobs, or has "long-jobs".
		// Instead of hanging in silence, a worker "errs" in each poll, and a server "refuses" each request. Instead of failing an
		// assertion, a worker "derefs-nil". One that "stalls" polls on, but charges nothing. A server "sweeps" in a thread that is all that
		// hangs. A worker "backfills" in a thread that ends by itself.
		{"style", &c.style, "plain beats pushed recycles long-jobs errs refuses derefs-nil stalls sweeps backfills"},
		{"start", &c.start, "at-once slow sleeps-first"},
		// What the service does when it loses its database. "panics" is panic(err), or an uncaught exception.
		// With "crash-loops" it exits with 1, and so does each later start after it has worked for a moment.
		{"reaction", &c.reaction, "reconnects reconnects-late exits-0 exits-1 panics asserts hangs crash-loops repeats-write"},
		{"language", &c.language, "go python node java"},
		{"restart", &c.restart, "no on-failure always"},
		{"load", &c.load, "none drivers"},
		{"check", &c.check, "none instant patient draining"},
		{"file", &c.file, "system compose"},
		{"recovery", &c.recovery, "none 10s"},
		{"longest_timeout", &c.longestTimeout, "none 10s"},
		{"fault", &c.fault, "kill stop pause power failpoint disk partition toxic request dns readdress clock drift"},
		{"target", &c.target, "db app"},
	}
}

func (c combination) String() string {
	var parts []string
	for _, d := range c.dimensions() {
		if *d.field != "" {
			parts = append(parts, d.name+"="+*d.field)
		}
	}
	if c.hasSuite() {
		parts = append(parts, "suite="+c.suite)
	}
	if c.isPooled() {
		parts = append(parts, "pooled="+c.pooled)
	}
	return strings.Join(parts, ",")
}

// fillFrom gives the empty dimensions their usual values.
func (c *combination) fillFrom(usual combination) {
	for i, d := range c.dimensions() {
		if *d.field == "" {
			*d.field = *usual.dimensions()[i].field
		}
	}
}

// parse is the inverse of String, for a complete combination.
func parse(text string) (combination, error) {
	for _, c := range slices.Concat(suites(), connections()) {
		if c.String() == text {
			return c, nil
		}
	}
	var c combination
	parts := strings.Split(text, ",")
	for _, d := range c.dimensions() {
		for value := range strings.FieldsSeq(d.values) {
			if slices.Contains(parts, d.name+"="+value) {
				*d.field = value
			}
		}
		if *d.field == "" {
			return c, fmt.Errorf("%s must be one of: %s", d.name, d.values)
		}
	}
	if why := c.nonsense(); why != "" {
		return c, fmt.Errorf("the combination makes no sense: %s", why)
	}
	return c, nil
}

func oneOf(value string, values ...string) bool { return slices.Contains(values, value) }

func (c combination) serves() bool      { return oneOf(c.kind, "server", "servers") }
func (c combination) polls() bool       { return oneOf(c.kind, "worker", "workers", "loop") }
func (c combination) hasReplicas() bool { return oneOf(c.kind, "servers", "workers") }
func (c combination) hasLoad() bool     { return c.load != "none" }
func (c combination) hasCheck() bool    { return c.check != "none" }

// callsDatabase reports whether the service makes requests after its start.
func (c combination) callsDatabase() bool { return c.polls() || (c.serves() && c.hasLoad()) }

// cutsOffDatabase reports whether the fault makes the service's requests fail.
func (c combination) cutsOffDatabase() bool {
	if c.target == "app" {
		return oneOf(c.fault, "partition", "dns")
	}
	return !oneOf(c.fault, "clock", "drift", "flood")
}

// reacts reports whether the service surely loses its database. The scenario waits for that.
func (c combination) reacts() bool { return c.cutsOffDatabase() && c.callsDatabase() }

// restartsService reports whether the fault itself ends the service, and starts it again.
func (c combination) restartsService() bool {
	return c.target == "app" && oneOf(c.fault, "kill", "stop", "power", "request", "readdress")
}

// sparesReplica reports whether the second replica notices nothing.
func (c combination) sparesReplica() bool {
	return c.hasReplicas() && (c.target == "app" || c.fault == "request")
}

// nonsense says why a combination is ruled out; "" if it is valid.
func (c combination) nonsense() string {
	// A job ends before the fault. Its reaction shows only if the harness does not wait for that end.
	reactionMatters := c.reacts() || (c.kind == "job" && c.cutsOffDatabase()) || (c.reaction == "crash-loops" && c.restartsService())
	if _, fits := c.styled(); !fits {
		return "the style needs other values"
	}
	switch {
	case oneOf(c.style, "beats", "pushed") && !oneOf(c.reaction, "reconnects", "hangs"), c.style == "errs" && c.reaction != "hangs":
		return "this style can only hide that a worker hangs, or make a sound one look so"
	case c.kind == "loop" && c.restart != "always", c.kind == "job" && c.restart == "always":
		return "a job is a loop exactly if it always restarts"
	case c.kind == "loop" && c.reaction == "crash-loops":
		return "a loop has later starts without any fault"
	case c.kind == "loop" && oneOf(c.fault, "clock", "drift"):
		return "a loop may be between two rounds for the whole fault"
	case oneOf(c.kind, "job", "loop") && c.target == "app" && !c.reacts():
		return "the process may have ended before the fault"
	case c.reaction != "reconnects" && !reactionMatters:
		return "nothing triggers the reaction"
	case oneOf(c.fault, "failpoint", "disk") && (c.target == "app" || !c.hasLoad()):
		return "only the database writes files, and only under load"
	case oneOf(c.fault, "partition", "toxic", "request", "dns", "clock", "drift") && !c.callsDatabase():
		return "the fault has no effect on an idle system"
	case oneOf(c.fault, "dns", "readdress") && c.file != "compose":
		return "the fault needs a compose file"
	case c.fault == "dns" && c.target == "db":
		return "the database looks up no names"
	case c.file == "system" && !c.hasLoad() && !c.hasCheck():
		return "a system file needs a client or tests"
	}
	return ""
}

// showing returns the values that go with a style. One service under load, and one fault, are enough to show it.
func showing(style string) combination {
	c := combination{kind: "worker", style: style, start: "at-once", language: "go", load: "drivers", fault: "kill"}
	switch style {
	case "", "plain":
		return combination{}
	case "long-jobs": // they end only while time is skipped for a check
		c.reaction = "reconnects"
		c.target = "app"
		c.check = "instant"
		c.longestTimeout = "10s"
	case "recycles":
		c.reaction = "reconnects"
		c.restart = "always"
		c.check = "instant"
	case "derefs-nil":
		c.reaction = "asserts"
		c.language = ""
		c.restart = "always"
	case "refuses":
		c.kind = "servers"
		c.reaction = "hangs"
		c.restart = "no"
		c.check = "instant"
	case "stalls", "sweeps", "backfills":
		c.reaction = "hangs"
		c.restart = "no"
		c.check = "patient"
		c.file = "system"
		c.recovery = "10s"
		c.longestTimeout = "none"
		c.target = "db"
		if style == "sweeps" {
			c.kind = "server"
		}
		if style == "backfills" {
			c.reaction = "reconnects"
		}
	default:
		c.file = "system"
		c.longestTimeout = "none"
		c.restart = "no"
		c.check = "patient"
		c.recovery = "10s"
	}
	return c
}

// styled returns the combination with the values that its style demands. It returns false if it has another value for one of them.
func (c combination) styled() (combination, bool) {
	demanded := showing(c.style)
	own := c.dimensions()
	for i, d := range demanded.dimensions() {
		switch {
		case *d.field == "":
		case *own[i].field == "":
			*own[i].field = *d.field
		case *own[i].field != *d.field:
			return c, false
		}
	}
	return c, true
}
