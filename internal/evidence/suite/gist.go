package suite

import (
	"regexp"
	"strings"
)

// bytesLiteral matches one of Python, whose prefix would keep it from counting as a quoted value.
var bytesLiteral = regexp.MustCompile(`\bb'[^']*'`)

// WholeSuite begins the gist of a failure that stands for all tests.
const WholeSuite = "suite without a report: "

// Gist is like Form, for people. It keeps the direction of the assertion, so that one invoice too many never stands for one too few.
func (f Failure) Gist() string {
	said := Failure{Assertion: bytesLiteral.ReplaceAllString(f.Assertion, "''")}
	plain := Failure{Test: f.Test, Heading: Failure{Assertion: f.Heading}.template(), Assertion: said.template()}
	return plain.asGist(Failure{Assertion: f.Assertion}.direction())
}

// asGist describes a failure whose values are already left out.
func (f Failure) asGist(direction int) string {
	start := "suite: "
	if f.Test == "" {
		start = WholeSuite
	}
	text := start + strings.Join(strings.Fields(strings.ReplaceAll(f.String(), "{}", "#")), " ")
	switch direction {
	case 1:
		return text + " (the first number is larger)"
	case -1:
		return text + " (the first number is smaller)"
	}
	return text
}
