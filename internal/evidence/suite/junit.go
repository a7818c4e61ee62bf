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
	"unicode"

	"github.com/joshdk/go-junit"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/crash"
)

// The limits of a report. The library copies the content of an element once for each element around it, and recurses without a limit.
const (
	deepestElement = 32
	mostElements   = 200_000
	mostCopied     = 128 << 20 // bytes
)

// testID is the class and the name of a test.
type testID [2]string

// flakyFailure is a failure after which the runner's retry has passed, as Surefire, Gradle and others write it.
type flakyFailure struct {
	Message    string `xml:"message,attr"`
	Type       string `xml:"type,attr"`
	StackTrace string `xml:"stackTrace"`
	Text       string `xml:",chardata"`
}

// checkLimits returns an error if a report is damaged, or too large for the library.
func checkLimits(report []byte) error {
	decoder := xml.NewDecoder(bytes.NewReader(report))
	var depth, elements, copied int64
	for depth <= deepestElement && elements <= mostElements && copied <= mostCopied {
		from := decoder.InputOffset()
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		copied += depth * (decoder.InputOffset() - from)
		switch token.(type) {
		case xml.StartElement:
			depth++
			elements++
		case xml.EndElement:
			depth--
		}
	}
	return errors.New("it has too many elements, or nests them too deeply")
}

// flakyFailures finds what the library leaves out. It returns only the first of each test, because a retry may fail on the data of that.
func flakyFailures(report []byte) map[testID]error {
	if !bytes.Contains(report, []byte("<flaky")) {
		return nil
	}
	all := map[testID]error{}
	decoder := xml.NewDecoder(bytes.NewReader(report))
	var test testID
	for {
		token, err := decoder.Token()
		if err != nil {
			return all
		}
		element, _ := token.(xml.StartElement)
		switch element.Name.Local {
		case "testcase":
			test = testID{attribute(element, "classname"), attribute(element, "name")}
		case "flakyFailure", "flakyError":
			var f flakyFailure
			err := decoder.DecodeElement(&f, &element)
			if err == nil && all[test] == nil {
				all[test] = junit.Error{Message: f.Message, Type: f.Type, Body: cmp.Or(f.StackTrace, f.Text)}
			}
		}
	}
}

func attribute(element xml.StartElement, name string) string {
	for _, a := range element.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// failureOfTodo matches the failure of a test that Node.js expects to fail. Its group is the element in front, which says so.
var failureOfTodo = regexp.MustCompile(`(<skipped type="todo"[^<]*)<failure\b[^<]*</failure>`)

// PytestReport is the name of the report that the harness asks pytest for.
const PytestReport = "whitewater-pytest.xml"

func resultsOfJUnit(reports []Report) (all results) {
	all.named = map[string]int{}
	ofUser, ofReporter := byWriter(reports)
	known := testsOfUser{}
	isChosenByUser := func(r Report) bool { return r.Name != PytestReport } // a setting that pytest never reads has once turned that off
	all.wasWhole = len(reports) > 0 && !slices.ContainsFunc(ofUser, isChosenByUser)
	for _, report := range slices.Concat(ofUser, ofReporter) {
		if err := all.addReport(report, known); err != nil {
			all.unread = append(all.unread, phrase.Cut(report.Name+": "+err.Error(), longestMessage))
		}
	}
	return all
}

// addReport leaves out a file that is not about tests.
func (all *results) addReport(report Report, known testsOfUser) error {
	text := report.Text
	damage := checkLimits(text)
	isRepaired := damage != nil
	if isRepaired || bytes.Contains(text, []byte("#x1B[")) || bytes.Contains(text, []byte("#27;[")) { // a repair is slow
		text = repaired(text)
		damage = checkLimits(text)
	}
	isJUnit := junitElement.Match(text)
	switch {
	case len(text) == 0:
		return cmp.Or(report.Err, errors.New("it is empty"))
	case !isJUnit && otherFormat.Match(text):
		return errors.New("it is no JUnit XML")
	case !isJUnit:
		return nil
	case report.Err != nil || damage != nil:
		return cmp.Or(report.Err, damage)
	}
	// The library sees only tests in a testsuite, and Node.js has some right below the root.
	text = bytes.ReplaceAll(text, []byte("<testsuites"), []byte("<testsuite"))
	text = bytes.ReplaceAll(text, []byte("</testsuites"), []byte("</testsuite"))
	text = failureOfTodo.ReplaceAll(text, []byte("$1"))
	suites, err := junit.Ingest(text)
	if err != nil {
		return err
	}
	all.isReported = all.isReported || len(suites) > 0
	all.wasWhole = all.wasWhole || isRepaired
	flaky := flakyFailures(text)
	if report.isOfOwnReporter() {
		known.removeFrom(suites)
	} else {
		known.add(suites, flaky)
	}
	all.addSuites(suites, flaky)
	return nil
}

func (all *results) addSuites(suites []junit.Suite, flaky map[testID]error) {
	for _, s := range suites {
		for _, t := range s.Tests {
			name := phrase.Cut(nameOf(s, t), longestMessage)
			cause, hasFailed := errors.AsType[junit.Error](cmp.Or(t.Error, flaky[testID{t.Classname, t.Name}]))
			all.times = append(all.times, t.Duration)
			switch {
			case hasFailed:
				f := Failure{Test: name, Assertion: assertionOf(cause, t.Name), Detail: whyNotCollected(cause), Status: comparedStatus(cause), Took: t.Duration}
				f.Source = sourceIn(cause.Body)
				if !strings.Contains(f.Assertion, "Received") {
					f.Compared = comparedIn(cause.Body)
				}
				f.Namesakes = all.named[name]
				all.failures = append(all.failures, f)
			case t.Status == junit.StatusSkipped:
				all.skipped = append(all.skipped, name)
			default:
				all.passed++
				all.names = append(all.names, nameForRunner(s, t))
			}
			all.named[name]++
		}
		all.addSuites(s.Suites, flaky)
	}
}

func nameForRunner(s junit.Suite, t junit.Test) string {
	if s.Name == "pytest" {
		return nameOf(s, t)
	}
	return strings.TrimSpace(t.Name)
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
	var marked []string
	for _, line := range withoutColours(cause.Body) {
		if text, isError := strings.CutPrefix(line, "E "); isError {
			marked = append(marked, strings.TrimPrefix(text, "  ")) // further indentation belongs to the message
		}
	}
	if len(marked) == 0 {
		return ""
	}
	last := strings.TrimSpace(marked[len(marked)-1])
	return "after " + phrase.Cut(crash.WithCause(marked, last), longestMessage)
}
