package campaignfolder

import (
	"encoding/json"
	"fmt"

	"whitewater/internal/check"
)

// Add records a run. It syncs the file only for a failed run.
func (f *Folder) Add(r Run) error {
	line, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if len(line) >= maxRecordBytes {
		return fmt.Errorf("the record of run %d is larger than %d MiB", r.Number, maxRecordBytes>>20)
	}
	return f.appendLine(runsFile, line, r.Verdict == check.Fail)
}

// Runs returns the runs in the order in which they were added. It ignores a last line without a newline, which a kill can leave.
func (f *Folder) Runs() ([]Run, error) {
	runs, _, err := f.RunsFrom(0)
	return runs, err
}

// RunsFrom is Runs for a reader that follows a hunt. The offset is 0, or what the previous call returned as next.
func (f *Folder) RunsFrom(offset int64) (runs []Run, next int64, err error) {
	return readLines[Run](f.path(runsFile), offset)
}

func (f *Folder) replaceRuns(runs []Run) error { return replaceLines(f.path(runsFile), runs) }
