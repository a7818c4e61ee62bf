package judge

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/runfolder"
)

// writtenData judges the writes of the test commands.
type writtenData struct {
	*facts
	folder   *runfolder.Folder
	commands *commandLog
}

// findings reports the doubled and lost writes of the test commands.
func (w *writtenData) findings() ([]check.Finding, error) {
	if len(w.commands.Chosen) == 0 || w.plan.Load.Off || !w.course.Served || w.cutShort() {
		return nil, nil
	}
	seen, err := runfolder.ReadWrites(w.folder)
	if err != nil {
		return nil, err
	}
	return writes.Judge(writes.Run{Record: seen, Start: w.course.Start, Faults: w.course.Faults, Skips: w.course.Skips}, w.system.Promises), nil
}

// NoteOnWrites returns the first doubled or lost write of a run that breaks no promise, with its advice; "" if it has none.
func NoteOnWrites(result runfolder.Result) string {
	for _, f := range result.Findings {
		if advice := writes.Advice(f); advice != "" {
			return f.Summary + ". " + strings.TrimSuffix(advice, ".")
		}
	}
	return ""
}

// promises returns those of the system's promises that the writes are judged by.
func (w *writtenData) promises() (all []string) {
	for _, promise := range check.WritePromises() {
		if len(w.commands.Chosen) > 0 && slices.Contains(w.system.Promises, promise) {
			all = append(all, promise)
		}
	}
	return all
}
