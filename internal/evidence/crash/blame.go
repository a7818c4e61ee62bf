package crash

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// assertion matches the headline of a failed assertion. Go has no assert, so its programs say that in their own words.
	assertion = regexp.MustCompile(`(?i)\bassert|invariant|unreachable code|entered unreachable`)

	// runtimeError matches the headline of an exception that a language raises for a mistake in the program.
	runtimeError = regexp.MustCompile(strings.Join([]string{
		`^(Type|Attribute|Name|UnboundLocal|Index|Key|ZeroDivision|Recursion|Range|Reference)Error\b`, // Python and JavaScript
		`^(Exception in thread ".*" )?java\.(lang|util)\.(NullPointer|\w*IndexOutOfBounds|ClassCast|Arithmetic|NegativeArraySize|ConcurrentModification)Exception`,
		`^(Exception in thread ".*" )?java\.lang\.(StackOverflow|OutOfMemory)Error`,
		`^\S+:\d+:in .* \((NoMethod|Name|Type|Index|Key|ZeroDivision|Frozen|SystemStack)Error\)$`, // Ruby
		`Fatal error: +Uncaught (Type|ArgumentCount|DivisionByZero)?Error: `,                      // PHP
		`^Unhandled exception\. System\.(NullReference|IndexOutOfRange|InvalidCast|DivideByZero)Exception`,
		`^(panic: |fatal error: )?runtime error: |panic serving \S+ runtime error: `, // Go
		unsetVariable,
	}, "|"))

	// failedFetch is the TypeError with which JavaScript reports an error of the network.
	failedFetch = regexp.MustCompile(`^TypeError: (fetch failed|terminated|Failed to fetch)`)

	// failedCall matches what operating systems, libraries and servers say when a call to another service has failed.
	failedCall = regexp.MustCompile(strings.Join([]string{
		`\bEOF\b|UnexpectedEof|\bE(CONN\w+|PIPE|TIMEDOUT|HOSTUNREACH|NETUNREACH|NOTFOUND|AI_AGAIN)\b|\b(dial|read|write) (tcp|udp|unix)`,
		`\b(LOADING|READONLY|CLUSTERDOWN|MASTERDOWN)\b|SQLSTATE (08|57P0)|\bcode = (Unavailable|DeadlineExceeded)|kind: WouldBlock|(Socket|Connect|EOF)Exception`,
		`(?i:broken ?pipe|i/o (timeout|error)|timed ?out|deadline exceeded|timeout (exceeded|expired)|(read|write|dial|connect\w*|request|pool|selection) timeout)`,
		`(?i:\b(conn|connection|socket|channel|stream)s?\b\W*(is |was |has been |already )?(refused|reset|aborted|closed|lost|broken|failed|failure|error|terminated|forced|not open))`,
		`(?i:connection_?(refused|reset|aborted|closed|forced)|(bad|invalid|lost|closed|terminating|no) (the |network |idle )?connection|not connected|disconnected)`,
		`(?i:(cannot|can't|could not|couldn't|failed to|unable to) (re)?(connect|dial|reach|resolve)|gone away)`,
		`(?i:no such host|no route to host|(host|network) (is )?unreachable|name resolution|name or service not known|failed to lookup address|server misbehaving)`,
		`(?i:(system|server) is (shutting down|starting up|in recovery)|shutdown in progress|no (reachable|available) (server|broker)|out of available brokers)`,
		`(?i:service unavailable|temporarily unavailable|bad gateway|gateway time-?out|(status|code|http)\W*50[234]\b)`,
		"`Err` value: (Any \\{|RecvError|SendError|PoisonError|JoinError)", // Rust: another thread has ended, and its own panic is judged
	}, "|"))
)

// unsetVariable matches the line with which a shell ends under set -u.
const unsetVariable = `^\S+: (line )?\d+: \S+: (unbound variable|parameter not set)$`

// IsFailedCall reports whether the headline of a panic or an exception only passes on the error of a call to another service.
func IsFailedCall(text string) bool {
	return failedCall.MatchString(text) && !assertion.MatchString(text) && !isRuntimeError(text) && !IsSanitizer(text)
}

func isRuntimeError(text string) bool {
	return runtimeError.MatchString(text) && !failedFetch.MatchString(text)
}

var (
	assertionError = regexp.MustCompile(`^(Exception in thread ".*" )?[\w.]*AssertionError\b|Uncaught AssertionError`)
	// uncaught matches a line that a runtime prints only for an exception that nothing has caught.
	uncaught = regexp.MustCompile(`^Node\.js v\d|^Exception in thread "|^\S+:\d+:in .*\)$|Fatal error: +Uncaught |^Unhandled exception\. `)
)

// LastBug returns the failed assertion or the runtime error with which an output ends, as a cause of the kind [Crash]. It ignores a
// stack trace after which the program has gone on.
func LastBug(lines []string) (Cause, bool) {
	var last Cause
	for c := range Scan(slices.Values(lines)) {
		if c.First > 1 && strings.HasPrefix(lines[c.First-2], "Exception ignored ") { // Python prints these while it cleans up
			lines = slices.Clone(lines)
			clear(lines[c.First-2 : c.Last])
			continue
		}
		last = c
	}
	isAssertion := assertionError.MatchString(last.Text)
	if !isAssertion && !isRuntimeError(last.Text) {
		return Cause{}, false
	}
	later := 0
	for _, line := range lines[last.Last:] {
		if line != "" && line != "}" && line[0] != ' ' && line[0] != '\t' {
			later++
		}
	}
	// The message of an assertion may have several lines, and a wrapper may comment on the exit.
	mayHaveMore := isAssertion || slices.ContainsFunc(lines[last.First-1:], uncaught.MatchString)
	if later > maxAftermath || (later > 0 && !mayHaveMore) {
		return Cause{}, false
	}
	last.Kind = Crash
	return last, true
}
