package recording

import (
	"sync"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// NoteDifferences returns a function that records each difference of each node once, and every stall.
func NoteDifferences(journal *runfolder.Journal) func(record.Difference) {
	var noted sync.Map
	return func(d record.Difference) {
		if _, again := noted.LoadOrStore([2]string{d.Node, d.What}, true); !again || d.Lasted > 0 {
			journal.Add(runfolder.Entry{Difference: &d})
		}
	}
}
