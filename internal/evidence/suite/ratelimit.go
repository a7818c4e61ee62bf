package suite

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// RaiseLimit is the advice for a suite that meets a rate limit.
const RaiseLimit = "the suite runs in a loop, so raise that rate limit for the test"

// isRateLimit takes an error of a try, which is stored only as a text.
func isRateLimit(text string) bool {
	const beforeStatus = " got "
	at := strings.LastIndex(text, beforeStatus)
	return at >= 0 && request.IsRateLimit(text[at+len(beforeStatus):])
}

// quoteOfLimit matches how a test names that status, or compares it with a usual one.
var quoteOfLimit = regexp.MustCompile(`(?i)too many requests|429 client error|` +
	`(status|code|http[/\d.]*|respon\w+|return\w*|error|exception|got)( (of|is|was|with|a)){0,2}\W{1,8}429\b|` +
	`\b429\D{1,24}[234]0\d\b|\b[234]0\d\D{1,24}429\b`)

// limitIn returns the error of a try that has the status of a rate limit, unless a test expects it; or else "".
func (s Study) limitIn(t Try) string {
	for _, text := range s.unusualErrors(t) {
		if isRateLimit(text) {
			return text
		}
	}
	namesLimit := func(f Failure) bool { return f.Status == "429" || quoteOfLimit.MatchString(f.Assertion) }
	if !t.Legible && slices.ContainsFunc(t.Failures, namesLimit) { // as under TLS
		return "a test says that it got 429"
	}
	return ""
}

// QuotedLimit returns that error only if the failure of a test names it.
func (s Study) QuotedLimit(t Try, f Failure) string {
	if limit := s.limitIn(t); limit != "" && f.quotesOneOf([]string{limit}) {
		return limit
	}
	return ""
}

// RateLimit returns the error of a request that has met one in a study, and has kept the suite from passing again; or else "".
func (s Study) RateLimit() string {
	if !s.Stuck || len(s.Tripped) == 0 {
		return ""
	}
	last := s.Tripped[len(s.Tripped)-1]
	if s.OnlyTrips(last) {
		return ""
	}
	return s.limitIn(last)
}

// LimitSpentBy takes the tries of a run up to a lasting failure. It returns the error of a rate limit that these may have used up
// themselves; or else "". A fault is to blame only if the error has never gone away, and the calm system has served as much.
func (s Study) LimitSpentBy(tries []Try) string {
	last := tries[len(tries)-1]
	limit := s.limitIn(last)
	isOtherRefusal := func(stop Stop) bool { return stop.Refused && !isRateLimit(stop.Error) }
	if limit == "" || slices.ContainsFunc(s.stops(last), isOtherRefusal) {
		return ""
	}
	isLimited := func(t Try) bool { return s.limitIn(t) != "" }
	isPass := func(t Try) bool { return !t.HasFailed() && t.Served > 0 && len(s.unusualErrors(t)) == 0 }
	first := slices.IndexFunc(tries, isLimited)
	hasRefilled := slices.ContainsFunc(tries[first:], isPass)
	isKnown := slices.ContainsFunc(slices.Concat(s.Calm, s.Tripped), isLimited)
	if hasRefilled || isKnown || !last.Legible || !s.hasServed(tries[:first+1]) {
		return limit
	}
	return ""
}

// hasServed reports whether one calm system has served as many requests as some tries may have sent.
func (s Study) hasServed(tries []Try) bool {
	isEnough := func(calm []Try) bool {
		passes := Study{Calm: calm}.calmPasses()
		return len(passes) >= len(tries) && repetitions(passes) >= repetitions(tries)
	}
	second := min(max(s.SecondCalm, 0), len(s.Calm)) // it comes from a file
	return isEnough(s.Calm[:second]) || isEnough(s.Calm[second:])
}

// repetitions counts the requests that tests have sent again.
func repetitions(tries []Try) (n int) {
	for _, t := range tries {
		n += t.Polls + t.Retried
	}
	return n
}
