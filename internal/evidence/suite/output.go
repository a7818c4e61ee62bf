package suite

import (
	"regexp"
	"slices"
	"strings"
)

// mostFailures limits those that are kept of one try.
const mostFailures = 50

var (
	// failedTest matches a line in which a test runner names a failed test. Each alternative has one group.
	failedTest = regexp.MustCompile(`^\s*(?:` + strings.Join([]string{
		`(?:FAILED|ERROR) (\S+\.py(?:::.+?)?)(?: - .*)?`,                       // pytest
		`(?:FAIL|ERROR): (\w+) \([\w.]+\).*`,                                   // unittest
		`--- FAIL: (\S+) .*`,                                                   // go test
		`not ok \d+ (?:- )?([^#]+)`,                                            // TAP; a directive follows #
		`● (.+ › .+)`,                                                          // Jest
		`[✕✖×] (.*?[^:])(?: \(?[\d.]+ ?ms\)?)?`,                                // Jest, Vitest, node --test
		`(?:\[ERROR\] )?(\S+) +(?:-- )?Time elapsed: .*<<< (?:FAILURE|ERROR)!`, // JUnit under Maven
		`(\S+ > .+) FAILED`,                                                    // JUnit under Gradle
		`test (\S+) \.\.\. FAILED`,                                             // cargo test
	}, "|") + `)$`)
	// banner matches a line below which a runner prints the details of a test, and which does not say that it has failed.
	banner = regexp.MustCompile(`^(?:_+ (?:ERROR at \w+ of )?(.*\w.*?) _+|---- (\S+) stdout ----|=== (?:RUN|CONT|NAME) +(\S+)|\s*● (.+)|\s*FAIL +.* > (.+))$`)
	colour = regexp.MustCompile("\x1b\\[[0-9;]*m")
	// operand matches a line that continues an assertion with one of its values.
	operand = regexp.MustCompile(`(?i)^\s*(expected|actual|received|left|right|got|want)( \w+)?\s*:|^\s*\S+ !==? \S+$`)
)

// assertions match the line that says why a test has failed, the surest first. The group is the text.
var assertions = []*regexp.Regexp{
	regexp.MustCompile(`^E {3,}(\S.*)`),
	regexp.MustCompile(`^\s*((?:[\w.$]*(?:Error|Exception|Failure)|[\w.]+\.\w*[tT]imeout\w*)\b(?: \[\w+\])?(?::.*| at .*)?)$`),
	regexp.MustCompile(`^\s*\w+_test\.go:\d+: (\S.*)`),
	regexp.MustCompile(`^\s*(?:# |error: )?((?i:assert|expect).*)`),
	regexp.MustCompile(`^\s*(?:FAILED|ERROR) \S+\.py\S* - (.+)`),
}

// FailuresIn returns the tests that have failed according to the output of a suite, in order; none if it knows no runner that prints so.
func FailuresIn(output []string) (all []Failure) {
	details := map[string][]string{}
	heading := ""
	for _, line := range output {
		line = colour.ReplaceAllString(line, "")
		if name := nameIn(failedTest, line); name != "" {
			heading = name
			isKnown := slices.ContainsFunc(all, func(f Failure) bool { return f.Test == name })
			if !isKnown && len(all) < mostFailures {
				all = append(all, Failure{Test: name})
			}
		} else if name := nameIn(banner, line); name != "" {
			heading = name
		}
		details[heading] = append(details[heading], line)
	}
	for i, f := range all {
		all[i].Assertion = assertionIn(detailsOf(f.Test, details))
	}
	return all
}

func nameIn(pattern *regexp.Regexp, line string) string {
	groups := pattern.FindStringSubmatch(line)
	if groups == nil {
		return ""
	}
	return strings.Join(groups[1:], "")
}

// detailsOf returns the lines below all headings of a test. pytest's banners leave out the file, and join the class with a dot.
func detailsOf(test string, details map[string][]string) []string {
	_, inFile, found := strings.Cut(test, ".py::")
	if !found {
		return details[test]
	}
	return slices.Concat(details[strings.ReplaceAll(inFile, "::", ".")], details[test])
}

// assertionIn returns why a test has failed; "" if its lines do not say.
func assertionIn(lines []string) string {
	for _, pattern := range assertions {
		at := slices.IndexFunc(lines, pattern.MatchString)
		if at >= 0 {
			return withOperands(pattern.FindStringSubmatch(lines[at])[1], lines[at+1:])
		}
	}
	return ""
}

// withOperands adds the values that some runners print on the next lines.
func withOperands(assertion string, next []string) string {
	const nearby = 4
	words := strings.Fields(assertion)
	for _, line := range next[:min(len(next), nearby)] {
		if operand.MatchString(line) {
			words = append(words, strings.Fields(line)...)
		}
	}
	return strings.Join(words, " ")
}
