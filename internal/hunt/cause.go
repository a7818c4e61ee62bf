package hunt

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/hunt/novelty"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/check"
)

// symptom is one check that has failed in a run.
type symptom struct {
	check   string
	cause   string // the same in all runs that fail for the same reason, as far as that can be told from outside
	summary string
	shown   int64 // when it came to light, by the clock of the run; 0: unknown
}

// crash begins the cause of a crash.
const crash = "crash: "

// maxMessage limits the message in the cause of a crash. It is below the limit of a kind, which cuts within a word.
const maxMessage = 150

// crashMessage finds what a process said before it ended, or the alarming line in its output.
var crashMessage = regexp.MustCompile(`(?:exit status \d+|signal: [a-z ]+|\.log:\d+)[^:]*: (.*)`)

// symptoms lists the failures of a run. Crashes come first, because they tell most, and time-outs often follow from them.
func symptoms(result runfolder.Result) []symptom {
	var crashes, others []symptom
	for _, f := range result.Findings {
		if f.Verdict != check.Fail {
			continue
		}
		s := symptom{check: f.Check, cause: f.Check, summary: cut(f.Summary, maxSummary), shown: max(f.When, f.Seen)}
		message := crashMessage.FindStringSubmatch(f.Summary)
		if message == nil || !slices.Contains([]string{plan.FindStart, plan.FindExit, plan.FindRestart, plan.FindOutput}, f.Check) {
			others = append(others, s)
			continue
		}
		text, _, _ := strings.Cut(message[1], "; but ")
		text, _, _ = strings.Cut(text, "; on standard output: ")
		s.cause = crash + cut(novelty.Kind(text), maxMessage) // whether it happens during a start or later
		crashes = append(crashes, s)
	}
	return append(crashes, others...)
}

// isKnown reports whether the user has listed a failure.
func (h *Hunt) isKnown(cause, summary string) bool {
	return slices.ContainsFunc(h.o.Known, func(known *regexp.Regexp) bool { return known.MatchString(cause) || known.MatchString(summary) })
}
