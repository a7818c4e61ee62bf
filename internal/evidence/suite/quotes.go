package suite

import (
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	// noAnswer matches an error of a try that the client sees as a broken connection.
	noAnswer = regexp.MustCompile(` got no reply$| took no connection on port \d+$`)
	// brokenConnection matches how the usual clients say that.
	brokenConnection = regexp.MustCompile(`(?i)connection (reset|refused|aborted)|ECONNRE(SET|FUSED)|broken pipe|socket hang up|fetch failed|: (unexpected )?EOF$`)
	address          = regexp.MustCompile(`\w+://\S+|[\d.]+:\d+|\[[\da-f:]+\]:\d+|port=\d+|Errno \d+`)
)

// endsWithOneOf reports whether the last words of a test only put one of some errors of its try into words, as in "connection reset".
func (f Failure) endsWithOneOf(errors []string) bool {
	last := f.Assertion[strings.LastIndex(f.Assertion, "\n")+1:]
	comparesValues := Failure{Assertion: address.ReplaceAllString(last, "")}.direction() != 0
	if f.Test == "" || comparesValues {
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
