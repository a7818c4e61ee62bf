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

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/load"
)

// run is a run folder that is being judged.
type run struct {
	folder *runfolder.Folder
	plan   *plan.Plan
	system *system.System
	course runfolder.Course

	commands runfolder.Commands
	steady   steady.Record
	suite    *suite.Record // nil: no experiments were made
	seen     []Sighting
	witness  *witness.Report // nil: not known
	table    check.Table

	// evidence sets the rest, and nothing changes it afterwards.
	workload    workload.Workload
	waited      time.Duration // most time that a process waited for a processor within one election timeout
	slowScrapes []span        // answers with metrics that took as long as starvation
	missed      int64         // when a fault first missed the server of a node; 0: never
	mistakes    fileMistakes
	flaws       []check.Finding // of the evidence
}

func open(folder *runfolder.Folder) (*run, error) {
	r := &run{folder: folder, table: check.Rows()}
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
	if r.steady, err = runfolder.ReadSteady(folder); err != nil {
		return nil, err
	}
	if r.suite, err = runfolder.ReadSuite(folder); err != nil {
		return nil, err
	}
	r.seen = r.sightings()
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
	e.Visualization = folder.Path(runfolder.PictureFile)
	result, err := r.judge(ctx, e, r.checks(e))
	if err != nil {
		return result, err
	}
	if result.Messages, err = r.messagesBefore(result.Findings); err != nil {
		result.Messages = []string{"they cannot be read: " + err.Error()}
	}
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
	named := slices.DeleteFunc(r.checks(e), func(c check.Check) bool { return !slices.Contains(r.plan.ExpectFail.Checks, c.Name) })
	result, err := r.judge(ctx, e, named)
	r.concludePlantedBug(&result)
	return err == nil && result.Verdict == check.Pass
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
	result, err := r.judge(ctx, e, r.checks(e))
	return err == nil && check.Worst(result.Findings) == check.Fail
}

// describe returns the parts of the result that are facts, not judgement.
func (r *run) describe(e *check.Run) runfolder.Result {
	m, c := r.folder.Manifest, r.course
	result := runfolder.Result{
		Scenario: m.Scenario, Seed: m.Seed, Again: m.Again, Try: m.Try, Folder: r.folder.Dir, Started: m.Started, Clock: m.Clock,
		Seconds: time.Duration(max(0, c.At-m.Clock)).Seconds(), Interrupted: r.cutShort() && c.Ending != runfolder.Decided,
		Load: map[string]int{}, Faults: c.Faults, Leaders: c.Leaders, Clocks: c.Clocks, Skips: c.Skips, Start: c.Start, End: c.End,
		Workload: r.workload.Name, Promises: r.promises(), Still: r.waited.Seconds(),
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
	for _, figure := range r.figures(result.Findings) {
		summary = strings.TrimPrefix(summary+"; "+figure, "; ")
	}
	for _, f := range result.Findings {
		for _, note := range f.Notes {
			summary += "; note: " + note
		}
	}
	for _, note := range r.unclearNotes() {
		summary += "; note: " + note
	}
	for _, node := range r.steady.Silent {
		summary += "; note: " + node + " has made no request since the faults, and only its replicas poll"
	}
	for _, n := range r.course.Nodes {
		if n.Untested {
			summary += "; note: " + n.ID + " never served as its image says, and was taken for a job or a worker: a healthcheck of its own settles that"
		}
	}
	return summary
}
