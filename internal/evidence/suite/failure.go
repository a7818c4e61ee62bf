package suite

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
)

// Failure is one test that has failed. If the suite has left no report, one failure stands for all its output.
type Failure struct {
	Test      string        `json:"test,omitempty"`      // "": the suite has left no report
	Assertion string        `json:"assertion,omitempty"` // what it has said, in one line or a few
	Detail    string        `json:"detail,omitempty"`    // a line that explains an assertion; it is only quoted
	Status    string        `json:"status,omitempty"`    // of HTTP, if the test has compared one but says only its own message
	Took      time.Duration `json:"took,omitempty"`      // 0: unknown
	IsBrief   bool          `json:"brief,omitempty"`     // other tests have made all the waits of its try

	// MayBeCutShort means that a request of its try has lasted longer than any test. So some test has ended without waiting for a reply.
	MayBeCutShort bool `json:"cut_short,omitempty"`

	// Course has a word for each of the first failed assertions of a Go test: see [wordFor]. Without a report, it has a line for each test.
	Course string `json:"course,omitempty"`

	Compared Compared `json:"compared,omitzero"`

	// Source is the statement that has failed, if the report shows it.
	Source string `json:"source,omitempty"`

	// Namesakes counts the earlier tests of the same name in JUnit XML.
	Namesakes int `json:"namesakes,omitempty"`
	// Package is that of a Go test, if the output names it.
	Package string `json:"package,omitempty"`

	// These are set only without a report.
	Heading string `json:"heading,omitempty"` // the line that seems to name the test
	Lines   string `json:"lines,omitempty"`   // a word for each line of the output that no pass has printed: see [fingerprint]

	shape *shape // nil: not computed yet
}

// shape is what comparing needs of an assertion. It is slow to compute, and a long suite has thousands of failures in a study.
type shape struct {
	template  string
	direction int
}

// withShape returns the failure in a state in which it is quick to compare.
func (f Failure) withShape() Failure {
	f.shape = &shape{f.template(), f.direction()}
	return f
}

// uniqueName tells a test from others of the same name.
func (f Failure) uniqueName() string {
	if f.Package != "" {
		return f.Test + " in " + f.Package
	}
	if f.Namesakes == 0 {
		return f.Test
	}
	return fmt.Sprintf("%s (number %d of that name)", f.Test, f.Namesakes+1)
}

func (f Failure) String() string {
	said := strings.ReplaceAll(f.Assertion, "\n", "; ") + f.Compared.quote()
	if f.Detail != "" {
		said += " " + f.Detail
	}
	switch {
	case f.Heading != "":
		return f.Heading + " failed: " + said
	case f.Test == "":
		return said
	case said == "":
		return f.Test + " failed"
	}
	return f.Test + " failed: " + said
}

// SameMessage reports whether a test says what it has said before, apart from its values.
// An output is also the same if the known one has all its lines, because more tests may have failed there.
func SameMessage(f, known Failure) bool {
	if f.Test != known.Test {
		return false
	}
	if f.template() == known.template() {
		isOneOlder := (f.Compared == Compared{}) != (known.Compared == Compared{}) // release 0.8 has not stored those values
		return isOneOlder || f.direction() == known.direction()
	}
	lines := strings.Fields(f.Lines)
	isNew := func(line string) bool { return !strings.Contains(known.Lines, line) }
	return len(lines) > 0 && !slices.ContainsFunc(lines, isNew)
}

// SameNumbers reports whether two failures, of any tests, compare the very same numbers in the same words.
func SameNumbers(f, other Failure) bool {
	return f.direction() != 0 && f.wording() == other.wording() && f.Compared.wording() == other.Compared.wording()
}

// Describe quotes the first failure, and names some of the other tests.
func Describe(all []Failure) string {
	const most = 4
	var others []string
	for _, f := range all[1:] {
		others = append(others, f.Test)
	}
	if len(others) == 0 {
		return all[0].String()
	}
	named := strings.Join(others[:min(most, len(others))], ", ")
	return fmt.Sprintf("%s; so did %s", all[0], phrase.AndMore(named, len(others)-most))
}

var (
	word   = regexp.MustCompile(`\w[\w.-]*\w|\w`)
	quoted = regexp.MustCompile(`\B(?:'[^']*'|"[^"]*")`)
	number = regexp.MustCompile(`\b\d+(?:\.\d+)?\b`)
)

// quotesOneOf reports whether the test names the status of one of some errors of a try, as in "assert 503 == 200".
func (f Failure) quotesOneOf(errors []string) bool {
	return slices.ContainsFunc(number.FindAllString(f.wording()+" "+f.Status+" "+f.Compared.wording().Received, -1), func(status string) bool {
		return slices.ContainsFunc(errors, func(text string) bool { return strings.HasSuffix(text, " got "+status) })
	})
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
	if f.shape != nil {
		return f.shape.template
	}
	return number.ReplaceAllString(quoted.ReplaceAllString(f.wording(), "''"), "#")
}

// direction compares the first two numbers in the last line that has two. It tells one invoice too few from one too many.
func (f Failure) direction() int {
	if f.shape != nil {
		return f.shape.direction
	}
	if direction := f.Compared.direction(); direction != 0 {
		return direction
	}
	for _, line := range slices.Backward(strings.Split(f.wording(), "\n")) {
		numbers := number.FindAllString(line, 2)
		if len(numbers) == 2 {
			first, _ := strconv.ParseFloat(numbers[0], 64) // too many digits give infinity
			second, _ := strconv.ParseFloat(numbers[1], 64)
			return cmp.Compare(first, second)
		}
	}
	return 0
}

// Form is a key for maps. Failures with one form are the same.
func (f Failure) Form() string { return fmt.Sprint(f.Test, ": ", f.template(), " ", f.direction()) }
