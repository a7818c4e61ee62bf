package blindspot

import (
	"fmt"

	"whitewater/internal/base/phrase"
	"whitewater/internal/runfolder"
)

// OfTests returns what the suite has left out in its last run before the faults.
func OfTests(commands runfolder.Commands) Set {
	var last runfolder.Execution
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First {
			last = x
		}
	}
	s := Set{}
	s.Add(Failing, last.Seen.Ignored...)
	s.Add(UnreadReport, last.Seen.Unread...)
	if last.Suite && last.Seen.Tests+last.Seen.SkippedCount+len(last.Seen.Unread) == 0 {
		s.Add(NoReport, "only the exit code of the suite is known")
	}
	switch names, count := last.Seen.Skipped, last.Seen.SkippedCount; {
	case count == len(names):
		s.Add(Skipped, names...)
	case len(names) == 0:
		s.Add(Skipped, fmt.Sprint(count, " in all"))
	default:
		s.Add(Skipped, phrase.AndMore(names[0], count-1))
	}
	return s
}
