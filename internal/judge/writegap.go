package judge

import (
	"cmp"
	"time"

	"whitewater/internal/evidence/writegap"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// measureWriteGap returns the longest time without an acknowledged write. Like the churn, it stops when the load ends.
func measureWriteGap(history []load.Operation, course runfolder.Course) time.Duration {
	var meter writegap.Meter
	for _, op := range history {
		meter.Add(op)
	}
	return meter.Longest(cmp.Or(course.End, course.At))
}
