package judge

import (
	"cmp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// gistsOf returns the [check.Finding.Gists] of a command that has failed. A suite has one for each test that counts.
func (t *testCommands) gistsOf(x runfolder.Execution) (gists []string) {
	failures := t.suite.wrongFailuresIn(x)
	if len(failures) == 0 || t.commands.isFinalFailure(x) {
		failures = append(failures, x.Seen.Failures...)
	}
	for _, f := range failures {
		gists = withGists(gists, f.Gist())
	}
	if len(gists) == 0 {
		return []string{x.String() + ": " + cmp.Or(phrase.WithoutValues(x.Said), x.How)}
	}
	return gists
}

// wrongFailuresIn returns all tests of one pass that have seen a wrong result.
func (u *userSuite) wrongFailuresIn(x runfolder.Execution) (all []suite.Failure) {
	if a, fails := u.failedAttempt(x); fails {
		return a.Failures
	}
	for _, s := range u.seen {
		if u.record != nil && s.execution == x.Number && s.isWrong() {
			all = append(all, s.Failure)
		}
	}
	return all
}

func withGists(gists []string, more ...string) []string {
	for _, gist := range more {
		if !slices.Contains(gists, gist) {
			gists = append(gists, gist)
		}
	}
	return gists
}
