package judge

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// addTests gives a finding the gists and wordings of some failed tests. For "others", see [suite.Wording].
func addTests(f *check.Finding, failures, others []suite.Failure, whole *suite.Failure) {
	for _, failure := range failures {
		w := check.Wording{Gist: failure.Gist(), Former: suite.FormerWording(failure, whole)}
		w.Text, w.Pattern = suite.Wording(failure, others)
		f.Gists = withGists(f.Gists, w.Gist)
		f.Wordings = withGists(f.Wordings, w)
	}
}

// failuresAround returns those of the tries before and after one. They include its repeats.
func failuresAround(x runfolder.Execution, all []runfolder.Execution) (others []suite.Failure) {
	const reach = 20
	for i := range all {
		distance := max(all[i].Number-x.Number, x.Number-all[i].Number)
		if distance > 0 && distance <= reach {
			others = append(others, all[i].Seen.Failures...)
		}
	}
	return others
}

func failuresInOtherRuns(a attempt.Judged) (others []suite.Failure) {
	for _, run := range a.Runs {
		if run.Execution != a.Run.Execution {
			others = append(others, run.Try.Failures...)
		}
	}
	return others
}

// wordingsOfScript returns one for each kind of line that a script has printed, first those of its cause. These have their own form,
// so that a check which ends early is not taken for one which has printed the same lines and more.
func wordingsOfScript(x runfolder.Execution, gist string) []check.Wording {
	if x.Said == "" {
		return nil
	}
	ownFolders := regexp.MustCompile(`[^\s'"]*/(` + regexp.QuoteMeta(x.Name) + `|` + runfolder.CommandsDir + `/` + runfolder.CommandsWork + `)\b`)
	stable := func(line string) string { return phrase.Stable(ownFolders.ReplaceAllString(line, "$1")) }
	asCause := func(line string) string { return x.String() + " said: " + line }
	cause := stable(x.Said)
	var causes, further []check.Wording
	for _, line := range x.Printed {
		line = stable(line)
		if strings.Contains(cause, line) {
			causes = withGists(causes, check.Wording{Gist: gist, Text: asCause(line)})
		} else {
			further = withGists(further, check.Wording{Gist: gist, Text: x.String() + " also said: " + line, AsCause: asCause(line)})
		}
	}
	if len(causes) == 0 {
		causes = []check.Wording{{Gist: gist, Text: asCause(cause)}}
	}
	return append(causes, further...)
}

// furtherFailuresIn quotes those that the summary of a finding is not about.
func furtherFailuresIn(f check.Finding) (quotes []string) {
	for _, gist := range f.Gists[min(1, len(f.Gists)):] {
		quote := gist
		if at := slices.IndexFunc(f.Wordings, func(w check.Wording) bool { return w.Gist == gist }); at >= 0 {
			quote = f.Wordings[at].Text
		}
		quotes = append(quotes, quote)
	}
	return quotes
}
