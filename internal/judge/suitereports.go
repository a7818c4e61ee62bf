package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// lastPasses returns the last pass of the suite after the faults of each round.
func (u *userSuite) lastPasses() (all []runfolder.Execution) {
	for _, x := range u.commands.suiteTries() {
		if !x.Kind.IsLast() || !hasSucceeded(x) {
			continue
		}
		all = slices.DeleteFunc(all, func(earlier runfolder.Execution) bool { return earlier.Round == x.Round })
		all = append(all, x)
	}
	return all
}

// emptyBecause says why no test has judged the system after some faults; "" if one has.
func (u *userSuite) emptyBecause() string {
	for _, x := range u.lastPasses() {
		switch seen := x.Seen; {
		case !seen.IsEmpty:
		case len(seen.Ignored) > 0:
			return "no test of the suite passed: " + describeIgnored(seen.Ignored)
		case len(seen.Skipped) > 0:
			return fmt.Sprintf("no test ran after the faults, because the suite skipped %s: give the tests what they need, and let them fail if a service is unhealthy",
				phrase.AndMore(seen.Skipped[0], seen.SkippedCount-1))
		default:
			return "no test ran after the faults, because the suite reported none: read its output, and check its paths and filters"
		}
	}
	return ""
}

// newSkips returns a warning for each round after which the suite skips more tests than without faults.
func (u *userSuite) newSkips() (all []runfolder.Warning) {
	var usual suite.Try
	for _, x := range u.commands.suiteTries() {
		isCalm := x.Kind == runfolder.First || u.isCalm(x)
		if isCalm && !x.Seen.IsEmpty && x.Seen.SkippedCount > usual.SkippedCount {
			usual = x.Seen
		}
	}
	for _, x := range u.lastPasses() {
		more := x.Seen.SkippedCount - usual.SkippedCount
		if more <= 0 || x.Seen.IsEmpty {
			continue
		}
		first := "a test"
		if at := slices.IndexFunc(x.Seen.Skipped, func(test string) bool { return !slices.Contains(usual.Skipped, test) }); at >= 0 {
			first = x.Seen.Skipped[at]
		}
		text := fmt.Sprintf("only after the faults, the suite skipped %s: let tests fail if a service is unhealthy", phrase.AndMore(first, more-1))
		all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: text, When: x.To})
	}
	return all
}

// gapsInReports warns of the ignored tests, and of the first report that could not be read. No fault is blamed for those.
func (u *userSuite) gapsInReports() (all []runfolder.Warning) {
	var ignored, unread []string
	for _, x := range u.commands.suiteTries() {
		unread = append(unread, x.Seen.Unread...)
		if !x.Seen.IsEmpty {
			ignored = append(ignored, x.Seen.Ignored...)
		}
	}
	if len(ignored) > 0 {
		slices.Sort(ignored)
		all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: describeIgnored(slices.Compact(ignored))})
	}
	if len(unread) > 0 {
		all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: suite.DescribeUnread(unread[0])})
	}
	return all
}

func describeIgnored(tests []string) string {
	return phrase.AndMore(tests[0], len(tests)-1) + " failed without any fault, although the suite exits with 0; such tests are ignored: correct them, or leave them out"
}
