package judge

import (
	"cmp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// addGists says in which ways a command has failed. A suite has a gist for each test that counts.
func (t *testCommands) addGists(f *check.Finding, x runfolder.Execution) {
	failures := t.suite.wrongFailuresIn(x)
	if len(failures) == 0 || t.commands.isFinalFailure(x) {
		failures = append(failures, x.Seen.Failures...)
	}
	if len(failures) > 0 {
		addTests(f, failures, failuresAround(x, t.commands.Executions), x.Seen.Former)
		return
	}
	gist := x.String() + ": " + cmp.Or(phrase.WithoutValues(x.Said), x.How)
	f.Gists = []string{gist}
	f.Wordings = wordingsOfScript(x, gist)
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

func withGists[T string | check.Wording](gists []T, more ...T) []T {
	for _, gist := range more {
		if !slices.Contains(gists, gist) {
			gists = append(gists, gist)
		}
	}
	return gists
}
