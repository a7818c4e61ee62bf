package testcmd

import (
	"regexp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/runfolder"
)

const (
	mostPrinted = 100
	// morePrinted stands for the lines beyond that limit, so that no list of known findings accepts them in silence.
	morePrinted = "(further lines, which are not compared)"
)

var (
	stackFrame = regexp.MustCompile(`^\s+(?:at .*[\d)]|from \S+:\d+:in .*|\S+\.go:\d+(?: \+0x\w+)?)$`)
	hasWord    = regexp.MustCompile(`[\pL\d]`)
)

// printedBy returns [runfolder.Execution.Printed]. The lines keep their values, because a secret can be hidden only while it is whole.
func printedBy(x runfolder.Execution, stdout, stderr output) (printed []string) {
	if x.Outcome != runfolder.Failed || x.Suite || !x.Kind.Checks() {
		return nil
	}
	seen := map[string]bool{}
	for _, line := range slices.Concat(withoutStacks(stdout.lines()), withoutStacks(stderr.lines())) {
		line = phrase.WithoutColours(line) // they may split a secret
		kind := phrase.Stable(line)
		if seen[kind] || !hasWord.MatchString(line) {
			continue
		}
		if len(printed) == mostPrinted {
			return append(printed, morePrinted)
		}
		seen[kind] = true
		printed = append(printed, line)
	}
	return printed
}

// withoutStacks keeps only the headline of each exception or crash.
func withoutStacks(lines []string) (kept []string) {
	next := 0
	for c := range crash.Scan(slices.Values(lines)) {
		if c.Kind == crash.Fatal { // its further lines are details
			continue
		}
		kept = append(kept, lines[next:c.First-1]...)
		kept = append(kept, c.Text)
		next = c.Last
	}
	return slices.DeleteFunc(append(kept, lines[next:]...), stackFrame.MatchString)
}
