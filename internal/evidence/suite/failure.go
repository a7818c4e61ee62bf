package suite

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Failure is one test that has failed.
type Failure struct {
	Test      string `json:"test,omitempty"`      // "": the suite names no tests
	Assertion string `json:"assertion,omitempty"` // what it has said
}

func (f Failure) String() string {
	switch {
	case f.Test == "":
		return f.Assertion
	case f.Assertion == "":
		return f.Test + " failed"
	}
	return f.Test + " failed: " + f.Assertion
}

// Describe quotes the first failure, and names some of the other tests.
func Describe(all []Failure) string {
	const most = 4
	var others []string
	for _, f := range all[1:] {
		others = append(others, f.Test)
	}
	switch {
	case len(others) == 0:
		return all[0].String()
	case len(others) > most:
		return fmt.Sprintf("%s; so did %s and %d more", all[0], strings.Join(others[:most], ", "), len(others)-most)
	}
	return fmt.Sprintf("%s; so did %s", all[0], strings.Join(others, ", "))
}

var (
	// gaveUp matches what a test says if it has got no result at all. The harness may still have seen a late reply.
	gaveUp = regexp.MustCompile(`^[\w.$]*Timeout|Timeout(Error|Exception)|TIMEDOUT|TimedOut|(?i:\btimed out|deadline exceeded|(^|: )timeout($|[^:=\w])|` +
		`(i/o|read|connect|connection|handshake|request|socket) timeout|timeout (of|after|exceeded|expired|waiting))`)
	word   = regexp.MustCompile(`\w[\w.-]*\w|\w`)
	quoted = regexp.MustCompile(`\B(?:'[^']*'|"[^"]*")`)
	number = regexp.MustCompile(`\b\d+(?:\.\d+)?\b`)
)

// hasGivenUp reports whether the test says that it has waited in vain.
func (f Failure) hasGivenUp() bool {
	return gaveUp.MatchString(f.Assertion)
}

// wording is the assertion without its identifiers, which differ in each try.
func (f Failure) wording() string {
	return word.ReplaceAllStringFunc(f.Assertion, func(w string) string {
		isNumber := number.FindString(w) == w
		if isNumber || !strings.ContainsAny(w, "0123456789") {
			return w
		}
		return "{}"
	})
}

// template is the assertion without any value.
func (f Failure) template() string {
	return number.ReplaceAllString(quoted.ReplaceAllString(f.wording(), "''"), "#")
}

// direction compares the first two numbers of the assertion. It tells one invoice too few from one too many.
func (f Failure) direction() int {
	numbers := number.FindAllString(f.wording(), 2)
	if len(numbers) < 2 {
		return 0
	}
	first, _ := strconv.ParseFloat(numbers[0], 64) // too many digits give infinity
	second, _ := strconv.ParseFloat(numbers[1], 64)
	return cmp.Compare(first, second)
}

// Form is equal for failures of one test that differ only in their values, and in the same direction.
func (f Failure) Form() string { return fmt.Sprint(f.Test, ": ", f.template(), " ", f.direction()) }
