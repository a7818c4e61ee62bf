package judge

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	core "whitewater/internal/check"
	"whitewater/internal/check/session"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/shell"
	"whitewater/internal/workload"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/system"
)

// run is a run folder that is being judged.
type run struct {
	folder *runfolder.Folder
	plan   *plan.Plan
	system *system.System
	course runfolder.Course

	commands runfolder.Commands

	workload    workload.Workload // set by evidence
	witness     *witness.Report   // nil: not known
	waited      time.Duration     // most time that a process waited for a processor within one election timeout
	slowScrapes []span            // answers with metrics that took as long as starvation
	busy        bool              // waits for a processor have excused a failure
	unproven    bool              // see runfolder.Result.Unproven
	missed      int64             // when a fault first missed the server of a node; 0: never
	findings    []check.Finding   // about the course of the run
	timed       map[string]bool   // names of the findings that a slow machine can cause
}

func open(folder *runfolder.Folder) (*run, error) {
	r := &run{folder: folder, timed: map[string]bool{"commit-progress": true, session.NameConvergence: true, findElections: true, plan.FindOutage: true}}
	r.timed[core.NameAvailability], r.timed[core.NameFailover] = true, true
	text, err := os.ReadFile(folder.PlanPath())
	if err != nil {
		return nil, err
	}
	if r.plan, err = plan.Parse(folder.PlanPath(), text); err != nil {
		return nil, err
	}
	if r.system, err = folder.System(); err != nil {
		return nil, err
	}
	if r.course, err = folder.Course(); err != nil {
		return nil, err
	}
	if r.commands, err = folder.Commands(); err != nil {
		return nil, err
	}
	r.waited = r.course.Machine.Waited
	if err := folder.ReadJSON(runfolder.WitnessFile, &r.witness); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return r, nil
}

// Folder judges a run. It writes no verdict; only a picture of a history that is not linearizable goes into the folder. Checks that have
// not started when the context ends are unknown. Promises, if any, replace those of the system.
func Folder(ctx context.Context, folder *runfolder.Folder, promises ...string) (runfolder.Result, error) {
	return FolderWithin(ctx, folder, check.Limits{}, promises...)
}

// FolderWithin is like [Folder], with other limits for the search for a linearization.
func FolderWithin(ctx context.Context, folder *runfolder.Folder, limits check.Limits, promises ...string) (runfolder.Result, error) {
	defer limitGarbage()()
	r, err := open(folder)
	if err != nil {
		return runfolder.Result{}, err
	}
	if len(promises) > 0 {
		r.system.Promises = promises
	}
	e, err := r.evidence()
	if err != nil {
		return runfolder.Result{}, err
	}
	e.Limits, e.CheckCommand = limits, checkCommand(folder.Dir, promises)
	result := r.describe(e)
	if r.course.Served {
		e.Visualization = folder.Path(runfolder.PictureFile)
		result.Findings = r.judgeWorkload(ctx, e)
	}
	if err := r.judgeCourse(e, &result); err != nil {
		return result, err
	}
	result.Findings = append(result.Findings, r.findings...)
	if result.Messages, err = r.messagesBefore(result.Findings); err != nil {
		result.Messages = []string{"they cannot be read: " + err.Error()}
	}
	r.excuse(result.Findings)
	doubts := r.doubtFile(e.History, result.Findings)
	result.Findings = slices.Concat(doubts, r.judgeCommands(result.Properties), result.Findings)
	r.judgeService(e.History, result.Findings)
	result.Starved, result.Unproven = result.Starved || r.busy, r.unproven
	excuseProperties(&result)
	r.conclude(&result)
	return result, nil
}

// checkCommand returns the command that judges a folder again.
func checkCommand(dir string, promises []string) string {
	words := []string{"harness", "check", dir}
	if len(promises) > 0 {
		words = append(words, "--promises", strings.Join(promises, ","))
	}
	return shell.Join(words...)
}

// Caught reports whether a run that is still going on has already shown the failure that its plan expects.
func Caught(ctx context.Context, folder *runfolder.Folder) bool {
	r, err := open(folder)
	if err != nil || r.plan.ExpectFail == nil {
		return false
	}
	e, err := r.evidence()
	if err != nil {
		return false // a file may be half written
	}
	result := r.describe(e)
	for _, c := range r.checks(e) {
		if slices.Contains(r.plan.ExpectFail.Checks, c.Name) {
			result.Findings = append(result.Findings, c.Judge(ctx, e))
		}
	}
	own, _ := ownProperties(r)
	result.Findings = slices.Concat(result.Findings, own, r.problems(), r.exits(), alarms(r), r.failedCommands())
	r.excuse(result.Findings)
	r.concludePlantedBug(&result)
	return result.Verdict == check.Pass
}

// Failed reports whether a run that is still going on has already broken a promise.
func Failed(ctx context.Context, folder *runfolder.Folder) bool {
	r, err := open(folder)
	if err != nil {
		return false
	}
	e, err := r.evidence()
	if err != nil {
		return false // a file may be half written
	}
	own, _ := ownProperties(r)
	findings := slices.Concat(r.judgeWorkload(ctx, e), own, r.problems(), r.exits(), alarms(r))
	r.excuse(findings)
	r.doubtFile(e.History, findings)
	return check.Worst(append(findings, r.failedCommands()...)) == check.Fail
}

// describe returns the parts of the result that are facts, not judgement.
func (r *run) describe(e *check.Run) runfolder.Result {
	m, c := r.folder.Manifest, r.course
	result := runfolder.Result{
		Scenario: m.Scenario, Seed: m.Seed, Again: m.Again, Try: m.Try, Folder: r.folder.Dir, Started: m.Started, Clock: m.Clock,
		Seconds: time.Duration(max(0, c.At-m.Clock)).Seconds(), Interrupted: r.cutShort() && c.Ending != runfolder.Decided,
		Load: map[string]int{}, Faults: c.Faults, Leaders: c.Leaders, Clocks: c.Clocks, Start: c.Start, End: c.End,
		Workload: r.workload.Name, Promises: r.workload.Concerning(r.system.Promises), Still: r.waited.Seconds(), Starved: r.starved(),
	}
	for _, op := range e.History {
		if op.Outcome == load.OK && !op.Final && !op.Setup {
			result.Load[string(op.Kind)]++
		}
	}
	for _, x := range r.succeeded() {
		if x.Kind.Drives() && !r.system.Has(system.Clients) {
			result.Load[runfolder.DriverRuns]++
		}
	}
	for _, l := range c.Leaders {
		if l.Mono <= c.End && r.system.Has(system.Elections) { // stopping the nodes can cause another election
			result.Elections++
		}
	}
	return result
}

// cutShort reports whether the run ended, or has got no further than, before its last phase was over.
func (r *run) cutShort() bool { return r.course.Ending != runfolder.Completed }

// conclude draws the verdict from the findings.
func (r *run) conclude(result *runfolder.Result) {
	result.Verdict = check.Worst(result.Findings)
	switch {
	case r.plan.ExpectFail != nil:
		r.concludePlantedBug(result)
		if r.cutShort() && result.Verdict == check.Fail {
			result.Verdict, result.Summary = check.Unknown, "ended early: "+result.Summary
		}
	case result.Interrupted && result.Verdict != check.Fail:
		result.Verdict, result.Summary = check.Unknown, "interrupted"
		result.Findings = slices.DeleteFunc(result.Findings, func(f check.Finding) bool { return f.Verdict == check.Unknown })
	case result.Verdict == check.Pass && r.cutShort():
		result.Verdict, result.Summary = check.Unknown, "ended early for a failure that the whole record does not show"
	case result.Verdict == check.Pass:
		result.Summary = r.summaryOfPass(result)
	default:
		findings := slices.Clone(result.Findings)
		if result.Verdict == check.Unknown {
			slices.SortStableFunc(findings, func(a, b check.Finding) int { return runfolder.CausesFirst(a.Check, b.Check) })
		}
		var words []string
		for _, f := range findings {
			if f.Verdict == result.Verdict {
				words = append(words, f.Check+": "+f.Summary)
			}
		}
		result.Summary, result.Listed = strings.Join(words, "; "), true
	}
	if result.Try > 1 {
		result.Summary += fmt.Sprintf(", on try %d", result.Try)
	}
}

func (r *run) summaryOfPass(result *runfolder.Result) string {
	var words []string
	for _, k := range r.workload.Kinds() {
		if n := result.Load[string(k)]; n > 0 {
			words = append(words, fmt.Sprintf("%s %d", k, n))
		}
	}
	if len(r.commands.Chosen) > 0 {
		words = append(words, r.commandCounts())
	}
	if r.system.Has(system.NoLoad) {
		words = append(words, system.OnlyHealth)
	}
	summary := strings.Join(words, ", ")
	if r.system.Has(system.Leader) && r.system.Has(system.Elections) {
		summary = strings.TrimPrefix(fmt.Sprintf("%s; %d elections", summary, result.Elections), "; ")
	}
	for _, f := range result.Findings {
		for _, note := range f.Notes {
			summary += "; note: " + note
		}
	}
	return summary
}
