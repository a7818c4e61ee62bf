package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// describe returns the parts of the result that are facts, not judgement.
func (j *judgment) describe(e *check.Run) runfolder.Result {
	m, c := j.folder.Manifest, j.course
	result := runfolder.Result{
		Scenario: m.Scenario, Seed: m.Seed, Again: m.Again, Try: m.Try, Folder: j.folder.Dir, Started: m.Started, Clock: m.Clock,
		Seconds: time.Duration(max(0, c.At-m.Clock)).Seconds(), Interrupted: j.cutShort() && c.Ending != runfolder.Decided,
		Load: map[string]int{}, Faults: c.Faults, Leaders: c.Leaders, Clocks: c.Clocks, Skips: c.Skips, Start: c.Start, End: c.End,
		Workload: j.answers.workload.Name, Still: j.cpu.waited.Seconds(), HeartbeatPeak: raft.HeartbeatPeak(e.Samples),
		Committed: raft.Committed(e.Samples), ElectionsWon: raft.ElectionsWon(e.Samples), ExpectsFailure: j.plan.ExpectFail != nil,
	}
	if j.system.LogsRoles() {
		result.Churn, result.Reigns = measureChurn(e, c)
	}
	result.WriteGap = measureWriteGap(e.History, c)
	result.Promises = append(j.answers.workload.Concerning(j.system.Promises), j.writes.promises()...)
	for _, op := range e.History {
		if op.Outcome == load.OK && !op.Final && !op.Setup {
			result.Load[string(op.Kind)]++
		}
	}
	for _, x := range j.commands.succeeded() {
		if x.Kind.Drives() && !j.system.Has(system.Clients) {
			result.Load[runfolder.DriverRuns]++
		}
	}
	for _, l := range c.Leaders {
		if l.Mono <= c.End && j.system.Has(system.Elections) { // stopping the nodes can cause another election
			result.Elections++
		}
	}
	return result
}

func (j *judgment) summaryOfPass(result *runfolder.Result) string {
	var words []string
	for _, k := range j.answers.workload.Kinds() {
		if n := result.Load[string(k)]; n > 0 {
			words = append(words, fmt.Sprintf("%s %d", k, n))
		}
	}
	if len(j.commands.Chosen) > 0 {
		words = append(words, j.commands.counts())
	}
	if j.system.Has(system.NoLoad) {
		words = append(words, system.OnlyHealth)
	}
	summary := strings.Join(words, ", ")
	if result.Churn != nil {
		summary = strings.TrimPrefix(summary+"; "+result.Churn.String(), "; ")
	} else if j.system.Has(system.Leader) && j.system.Has(system.Elections) {
		summary = strings.TrimPrefix(summary+"; "+plural.Count(result.Elections, "election"), "; ")
	}
	for _, figure := range figures(j.plan, result.Findings) {
		summary = strings.TrimPrefix(summary+"; "+figure, "; ")
	}
	for _, f := range result.Findings {
		for _, note := range f.Notes {
			isWarning := slices.ContainsFunc(result.Warnings, func(w runfolder.Warning) bool { return w.Text == note })
			if remarksOnMethod(f) && !isWarning && !strings.Contains(summary, note) {
				summary = strings.TrimPrefix(summary+"; "+note, "; ")
			}
		}
	}
	return summary
}
