package suite

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/joshdk/go-junit"
)

// failuresInJUnit returns the failed tests of a report; none if it is no JUnit XML.
func failuresInJUnit(report []byte) []Failure {
	// The library sees only tests in a testsuite, and Node.js has some right below the root.
	report = bytes.ReplaceAll(report, []byte("<testsuites"), []byte("<testsuite"))
	report = bytes.ReplaceAll(report, []byte("</testsuites"), []byte("</testsuite"))
	suites, err := junit.Ingest(report)
	if err != nil {
		return nil
	}
	return failuresInSuites(suites)
}

func failuresInSuites(suites []junit.Suite) (all []Failure) {
	for _, s := range suites {
		for _, t := range s.Tests {
			if cause, hasFailed := errors.AsType[junit.Error](t.Error); hasFailed {
				all = append(all, Failure{Test: nameOf(t), Assertion: assertionOf(cause), Took: t.Duration})
			}
		}
		all = append(all, failuresInSuites(s.Suites)...)
	}
	return all
}

func nameOf(t junit.Test) string {
	name, class := strings.TrimSpace(t.Name), strings.TrimSpace(t.Classname)
	switch {
	case name == "" || strings.HasPrefix(name, class):
		return cmp.Or(name, class, "a test")
	case strings.Contains(class+name, " "):
		return class + " › " + name
	}
	return class + "." + name
}

// assertionOf returns the first line of the message, or else of the details, with its values.
func assertionOf(cause junit.Error) string {
	for _, text := range []string{cause.Message, cause.Body} {
		lines := slices.DeleteFunc(withoutColours(text), func(line string) bool { return strings.TrimSpace(line) == "" })
		if len(lines) > 0 {
			return withOperands(lines[0], lines[1:])
		}
	}
	return cause.Type
}
