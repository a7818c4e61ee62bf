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
		var causes []string
		for _, summary := range summaries(f) {
			s := symptom{check: f.Check, cause: causeOf(f.Check, summary), summary: cut(summary, maxSummary), shown: max(f.When, f.Seen)}
			if slices.Contains(causes, s.cause) {
				continue
			}
			if causes = append(causes, s.cause); s.cause == s.check {
				others = append(others, s)
			} else {
				crashes = append(crashes, s)
			}
		}
	}
	return append(crashes, others...)
}

// summaries returns a line for each failure in a finding. One finding has all alarming lines of a node, or all its exits.
func summaries(f check.Finding) []string {
	all := []string{f.Summary}
	for _, line := range f.Evidence {
		if how, again := strings.CutPrefix(line, "and again after a restart: "); again && f.Check == plan.FindExit {
			all = append(all, f.Node+" exited by itself: "+how)
		} else if f.Check == plan.FindOutput {
			all = append(all, line)
		}
	}
	return all
}

// causeOf returns the cause of a failure of a check.
func causeOf(name, summary string) string {
	message := crashMessage.FindStringSubmatch(summary)
	if message == nil || !slices.Contains([]string{plan.FindStart, plan.FindExit, plan.FindRestart, plan.FindOutput}, name) {
		return name
	}
	text, _, _ := strings.Cut(message[1], "; but ")
	text, _, _ = strings.Cut(text, "; on standard output: ")
	return crash + cut(novelty.Kind(text), maxMessage) // whether it happens during a start or later
}
