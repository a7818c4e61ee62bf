package judge

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/runfolder"
)

// judgeWrites returns the findings about doubled and lost writes of the test commands.
func (r *run) judgeWrites() ([]check.Finding, error) {
	if len(r.commands.Chosen) == 0 || r.plan.Load.Off || !r.course.Served || r.cutShort() {
		return nil, nil
	}
	seen, err := runfolder.ReadWrites(r.folder)
	if err != nil {
		return nil, err
	}
	return writes.Judge(writes.Run{Record: seen, Start: r.course.Start, Faults: r.course.Faults, Skips: r.course.Skips}, r.system.Promises), nil
}

// NoteOnWrites returns the first note of a run about a doubled or lost write, with its advice; "" if it has none.
func NoteOnWrites(result runfolder.Result) string {
	for _, f := range result.Findings {
		if advice := writes.Advice(f); advice != "" {
			return f.Summary + ". " + strings.TrimSuffix(advice, ".")
		}
	}
	return ""
}

// promises returns those of the system's promises that the run is judged by.
func (r *run) promises() []string {
	all := r.workload.Concerning(r.system.Promises)
	for _, promise := range check.WritePromises() {
		if len(r.commands.Chosen) > 0 && slices.Contains(r.system.Promises, promise) {
			all = append(all, promise)
		}
	}
	return all
}
