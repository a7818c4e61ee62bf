package suite

import (
	"regexp"
	"slices"
	"strings"

	"github.com/joshdk/go-junit"
)

// PlaywrightReport begins the names of the reports that the harness's own reporter writes. Each call of Playwright has one.
const PlaywrightReport = "whitewater-playwright-"

func (r Report) isOfOwnReporter() bool { return strings.HasPrefix(r.Name, PlaywrightReport) }

// byWriter separates the reports of that reporter from all others.
func byWriter(reports []Report) (ofUser, ofReporter []Report) {
	for _, report := range reports {
		if report.isOfOwnReporter() {
			ofReporter = append(ofReporter, report)
		} else {
			ofUser = append(ofUser, report)
		}
	}
	return ofUser, ofReporter
}

// projectInName matches what Playwright puts before a name if it is asked to.
var projectInName = regexp.MustCompile(`^\[[^\]]*\] `)

// testsOfUser is those in the user's own reports. These are preferred, because known findings quote their words.
type testsOfUser map[testID]junit.Status

func (known testsOfUser) add(suites []junit.Suite, flaky map[testID]error) {
	for _, s := range suites {
		for _, t := range s.Tests {
			if _, hasFailedOnce := flaky[testID{t.Classname, t.Name}]; hasFailedOnce {
				t.Status = junit.StatusFailed
			}
			known[testID{t.Classname, t.Name}] = t.Status
			if inAnyProject := (testID{t.Classname, projectInName.ReplaceAllString(t.Name, "")}); known[inAnyProject] != junit.StatusFailed {
				known[inAnyProject] = t.Status
			}
		}
		known.add(s.Suites, flaky)
	}
}

// removeFrom takes the suites of the harness's reporter, which are not nested. It keeps a failure that a retry has hidden from the user.
func (known testsOfUser) removeFrom(suites []junit.Suite) {
	for n, s := range suites {
		suites[n].Tests = slices.DeleteFunc(s.Tests, func(t junit.Test) bool {
			status, isKnown := known[testID{t.Classname, t.Name}]
			isHidden := t.Status == junit.StatusFailed && status == junit.StatusPassed
			return isKnown && !isHidden
		})
	}
}
