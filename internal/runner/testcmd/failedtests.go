package testcmd

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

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
	colour = regexp.MustCompile("\x1b\\[[0-9;]*m")
)

// failedTests names the tests that have failed according to the output of a suite; "" if it shows none.
func failedTests(lines []string) string {
	const most = 5
	var names []string
	for _, line := range lines {
		if groups := failedTest.FindStringSubmatch(colour.ReplaceAllString(line, "")); groups != nil {
			names = append(names, strings.Join(groups[1:], ""))
		}
	}
	slices.Sort(names)
	switch names = slices.Compact(names); {
	case len(names) == 0:
		return ""
	case len(names) > most:
		return fmt.Sprintf("%s and %d more failed", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ") + " failed"
}
