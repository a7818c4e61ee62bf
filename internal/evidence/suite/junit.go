package suite

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/joshdk/go-junit"

	"whitewater/internal/base/phrase"
)

// The limits of a report. The library copies the content of an element once for each element around it, and recurses without a limit.
const (
	deepestElement = 32
	mostElements   = 200_000
	mostCopied     = 128 << 20 // bytes
)

// surveyJUnit counts the tests in a report that were not skipped. It returns false if that is damaged, or exceeds the limits.
func surveyJUnit(report []byte) (tests int, isFit bool) {
	decoder := xml.NewDecoder(bytes.NewReader(report))
	var depth, elements, copied int64
	for depth <= deepestElement && elements <= mostElements && copied <= mostCopied {
		from := decoder.InputOffset()
		token, err := decoder.Token()
		if err != nil {
			return tests, errors.Is(err, io.EOF)
		}
		copied += depth * (decoder.InputOffset() - from)
		switch element := token.(type) {
		case xml.StartElement:
			depth++
			elements++
			switch element.Name.Local {
			case "testcase":
				tests++
			case "skipped":
				tests--
			}
		case xml.EndElement:
			depth--
		}
	}
	return 0, false
}

// suitesInJUnit returns none if a report is no JUnit XML.
func suitesInJUnit(report []byte) []junit.Suite {
	if _, isFit := surveyJUnit(report); !isFit {
		return nil
	}
	// The library sees only tests in a testsuite, and Node.js has some right below the root.
	report = bytes.ReplaceAll(report, []byte("<testsuites"), []byte("<testsuite"))
	report = bytes.ReplaceAll(report, []byte("</testsuites"), []byte("</testsuite"))
	suites, err := junit.Ingest(report)
	if err != nil {
		return nil
	}
	return suites
}

func timesInSuites(suites []junit.Suite) (all []time.Duration) {
	for _, s := range suites {
		for _, t := range s.Tests {
			all = append(all, t.Duration)
		}
		all = append(all, timesInSuites(s.Suites)...)
	}
	return all
}

func failuresInSuites(suites []junit.Suite) (all []Failure) {
	for _, s := range suites {
		for _, t := range s.Tests {
			if cause, hasFailed := errors.AsType[junit.Error](t.Error); hasFailed {
				name := phrase.Cut(nameOf(s, t), longestMessage)
				all = append(all, Failure{Test: name, Assertion: assertionOf(cause, t.Name), Detail: whyNotCollected(cause), Status: comparedStatus(cause), Took: t.Duration})
			}
		}
		all = append(all, failuresInSuites(s.Suites)...)
	}
	return all
}

func nameOf(s junit.Suite, t junit.Test) string {
	name, class := strings.TrimSpace(t.Name), strings.TrimSpace(t.Classname)
	switch {
	case s.Name == "pytest" && class != "":
		return pytestPlace(class) + "::" + name
	case name == "" || strings.HasPrefix(name, class):
		return cmp.Or(name, class, "a test")
	case strings.Contains(class+name, " "):
		return class + " › " + name
	}
	return class + "." + name
}

// pytestPlace turns "e2e.test_shop.TestPay" into "e2e/test_shop.py::TestPay", which pytest itself prints and accepts.
func pytestPlace(class string) string {
	parts := strings.Split(class, ".")
	end := len(parts) // of the file's path
	for end > 1 && strings.IndexFunc(parts[end-1], unicode.IsUpper) == 0 {
		end--
	}
	file := strings.Join(parts[:end], "/") + ".py"
	return strings.Join(append([]string{file}, parts[end:]...), "::")
}

// assertionOf returns the first line of the message, or else of the details, with its values.
func assertionOf(cause junit.Error, test string) string {
	for _, text := range []string{cause.Message, cause.Body} {
		lines := slices.DeleteFunc(withoutColours(text), func(line string) bool { return strings.TrimSpace(line) == "" })
		method, _, _ := strings.Cut(test, " with data set ")
		if len(lines) > 1 && strings.HasSuffix(strings.Fields(lines[0])[0], "::"+method) { // PHPUnit begins with the name of the test
			lines = lines[1:]
		}
		if len(lines) > 0 {
			return withOperands(lines[0], lines[1:])
		}
	}
	return phrase.Cut(cause.Type, longestMessage)
}

// statusAfterMessage matches what pytest adds to the message of `assert reply.status_code == 200, reply.text`.
var statusAfterMessage = regexp.MustCompile(`\nassert ([45]\d\d) (?:== |< |in [(\[{])[2-5]\d\d\b`)

func comparedStatus(cause junit.Error) string {
	if found := statusAfterMessage.FindStringSubmatch(cause.Message); found != nil {
		return found[1]
	}
	return ""
}

// whyNotCollected returns the error for which pytest could not load a file, or "". Its message does not have that.
func whyNotCollected(cause junit.Error) string {
	if cause.Message != "collection failure" {
		return ""
	}
	for _, line := range slices.Backward(withoutColours(cause.Body)) {
		if text, isError := strings.CutPrefix(line, "E "); isError {
			return "after " + phrase.Cut(strings.TrimSpace(text), longestMessage)
		}
	}
	return ""
}
