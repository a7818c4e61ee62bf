package main

import (
	"fmt"
	"os"
	"strings"

	"whitewater/cmd/cmdtest"
)

// busyCount says how often the tests of a suite have blamed a busy host, or how often they may. Without a bound, a harness that blamed
// the host for everything would pass its tests.
type busyCount struct{ repeats, excuses int }

// judgeBusyLog prints the lines that the tests have written to a file, and records a failure if they are too many.
func (s suite) judgeBusyLog(path string, results *tally) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var count busyCount
	for line := range strings.Lines(string(text)) {
		results.print("busy host: " + line)
		if strings.HasPrefix(line, cmdtest.BusyRepeat+" ") {
			count.repeats++
		} else {
			count.excuses++
		}
	}
	results.blameHost(count)
	if count.repeats > s.mostBusy.repeats || count.excuses > s.mostBusy.excuses {
		results.fail(fmt.Sprintf("%s blamed a busy host for %d repeats and %d missing results, and may for %d and %d: "+
			"if the host was idle, the harness blames it wrongly", s.name, count.repeats, count.excuses, s.mostBusy.repeats, s.mostBusy.excuses))
	}
	return nil
}
