package suite

import (
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// OAuthErrorsOfServer matches those by which a server says that it cannot work. Some give no more than the word itself.
	OAuthErrorsOfServer = `(server_error|temporarily_unavailable|error)`
	// RedirectOfServer ends the error of a request that has got one of them.
	RedirectOfServer = "a redirect with an error of the server"
)

var (
	quoteOfRedirect = regexp.MustCompile(`\berror(=|['"]: ?\[?['"])` + OAuthErrorsOfServer + `\b`)
	// noAnswer matches an error of a try that the client sees as a broken connection.
	noAnswer = regexp.MustCompile(` got no reply$| took no connection on port \d+$`)
	// brokenConnection matches how the usual clients say that.
	brokenConnection = regexp.MustCompile(`(?i)connection (reset|refused|aborted)|ECONNRE(SET|FUSED)|closed connection|broken pipe|TimeoutError: timed out"?$|socket hang up|fetch failed|: (unexpected )?EOF$`)
	// ofClient matches the error of an HTTP client in Go, Node.js or Python, to which the test has added no words.
	ofClient        = regexp.MustCompile(`^((Get|Head|Post|Put|Patch|Delete) "\w+://\S+": .*|(TypeError: )?fetch failed|(failed on \w+ with ")?[\w.]*(Connect\w*Error|URLError|TimeoutError|RemoteDisconnected): .*)$`)
	timeout         = regexp.MustCompile(`(?i)timed? ?out|deadline exceeded`)
	timeoutOfClient = regexp.MustCompile(`(: |urlopen error )timed out>?"?$|Client\.Timeout exceeded|": context deadline exceeded$`)
	address         = regexp.MustCompile(`\w+://\S+|[\d.]+:\d+|\[[\da-f:]+\]:\d+|port=\d+|Errno \d+`)
)

// comparesValues reports whether a failure has two different numbers, apart from those of addresses.
func (f Failure) comparesValues() bool {
	return Failure{Assertion: address.ReplaceAllString(f.Assertion, "")}.direction() != 0
}

// timeLimit matches how runners and tests say that time has run out, as in "Timeout of 600ms exceeded".
var timeLimit = regexp.MustCompile(`(?i)\b(timed? ?out|time limit|aborted|exceeded|took)( of| in| after| more than| longer than)?[ :(>]+` +
	`[\d.]+ ?(m?s|secs?|(milli)?seconds?)\b|within the time-out \d+`)

// reportsTimeLimit reports whether a slow test says only that it has exceeded a time limit. Times alone cannot show that if many replies
// were a little slow, or if the reply came just at the limit. Folders of earlier releases also lack [Failure.MayBeCutShort].
func (f Failure) reportsTimeLimit() bool {
	rest := Failure{Assertion: timeLimit.ReplaceAllString(f.Assertion, "")}
	return f.Took >= shortestTimeLimit && timeLimit.MatchString(f.Assertion) && !rest.comparesValues()
}

// endsWithOneOf reports whether the last words of a test only put one of some errors of its try into words, as in "connection reset".
func (f Failure) endsWithOneOf(errors []string) bool {
	last := f.Assertion[strings.LastIndex(f.Assertion, "\n")+1:]
	if f.Test == "" || (Failure{Assertion: last}).comparesValues() {
		return false
	}
	return slices.ContainsFunc(errors, func(text string) bool {
		status, _ := strconv.Atoi(strings.TrimPrefix(serverError.FindString(text), " got ")) // 0 has no name
		if name := http.StatusText(status); name != "" {
			return strings.Contains(strings.ToLower(last), strings.ToLower(name))
		}
		return noAnswer.MatchString(text) && brokenConnection.MatchString(last)
	})
}

// quotesRedirect reports whether a test names the error of OAuth that one of some errors of its try stands for.
func (f Failure) quotesRedirect(errors []string) bool {
	isRedirect := func(text string) bool { return strings.HasSuffix(text, RedirectOfServer) }
	return slices.ContainsFunc(errors, isRedirect) && quoteOfRedirect.MatchString(f.Assertion)
}

// isTimeoutOfClient reports whether a test has spent its time on one slow request, and says only that. The reply may still have come.
func (f Failure) isTimeoutOfClient(t Try) bool {
	hasWaited := f.Took >= time.Second && t.Slowest >= f.Took*3/4
	return hasWaited && ofClient.MatchString(f.Assertion) && timeoutOfClient.MatchString(f.Assertion) && !f.comparesValues()
}

// hasGivenUpARequest reports whether a test speaks of a timeout, in a try with a request that got no reply.
func (s Study) hasGivenUpARequest(t Try, f Failure) bool {
	isUnanswered := func(text string) bool { return t.ErrorCounts[text] > 0 && noAnswer.MatchString(text) }
	return timeout.MatchString(f.Assertion) && !f.comparesValues() && slices.ContainsFunc(s.unusualErrors(t), isUnanswered)
}

// rejection matches an error of a try whose status tells the client that a retry is useless.
var rejection = regexp.MustCompile(` got 4(0[0-79]|1\d|22)$`)

// Rejection returns the unusual error of a try that a test quotes, if that blames the client; or else "".
// It is also "" if several requests have got that status, because a cleanup or another test may have made all but one.
func (s Study) Rejection(t Try, f Failure) string {
	isOther := func(text string) bool { return !rejection.MatchString(text) || !f.quotesOneOf([]string{text}) }
	fitting := slices.DeleteFunc(s.unusualErrors(t), isOther)
	if len(fitting) != 1 {
		return ""
	}
	return fitting[0]
}

// FollowsRefusal reports whether a try has got an error right after a service had failed at another of its requests.
func (s Study) FollowsRefusal(t Try, text string) bool {
	stops := s.stops(t)
	at := slices.IndexFunc(stops, func(stop Stop) bool { return stop.Error == text })
	return at >= 0 && stops[at].AfterRefusal
}
