package view

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/workload"
)

// ErrNoRun is returned for a folder that is not the folder of a finished run.
var ErrNoRun = errors.New("not the folder of a run that has ended: it has no result.json")

// Read reads the folder of one scenario's run.
func Read(dir string) (*Run, error) {
	folder, result, err := open(dir)
	if err != nil {
		return nil, err
	}
	r := reader{folder: folder, result: result}
	r.run = r.fromResult()
	if r.course, err = folder.Course(); err != nil {
		r.run.missing("The journal of the run is incomplete: %v.", err)
	}
	r.scenario()
	r.skips()
	r.operations()
	r.commands()
	r.run.dateLoss()
	r.nodes()
	words := faultWords{r.run.nodeIDs()}
	for i := range r.run.Faults {
		f := &r.run.Faults[i]
		f.Text, f.On = words.happened(f), words.touched(f)
	}
	failed := r.unexpected()
	if failed == nil {
		failed = r.telling()
	}
	r.requests(failed)
	r.writes(failed)
	r.logs(failed)
	r.files(failed)
	r.run.Printed = r.run.printed(failed)
	tell := narrator{run: &r.run, words: words, lives: &r.lives, exits: r.course.Exits, kills: r.course.Kills}
	r.run.Story, r.run.Course = tell.story(failed), tell.moments(failed)
	r.run.Focus = tell.focus(failed)
	r.run.Lost, r.run.Contradiction = r.lostWrites(), r.run.contradiction()
	r.messages()
	r.heartbeats()
	if failed != nil {
		first := *failed
		i := slices.IndexFunc(r.run.Checks, func(c Check) bool { return c.Name == first.Name && c.Summary == first.Summary })
		r.run.Checks = slices.Insert(slices.Delete(r.run.Checks, i, i+1), 0, first)
	}
	return &r.run, nil
}

// open opens the folder of a run that has been judged.
func open(dir string) (*runfolder.Folder, runfolder.Result, error) {
	folder, err := runfolder.Open(dir)
	var result runfolder.Result
	if err == nil {
		result, err = folder.Result()
	}
	if errors.Is(err, runfolder.ErrNoRun) || errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%s: %w", dir, ErrNoRun)
	}
	return folder, result, err
}

// reader reads one folder.
type reader struct {
	folder *runfolder.Folder
	result runfolder.Result
	course runfolder.Course
	run    Run
	lives  lives

	heartbeatRecord heartbeatRecord
}

func (r *Run) missing(format string, args ...any) {
	r.Missing = append(r.Missing, fmt.Sprintf(format, args...))
}

// since converts CLOCK_MONOTONIC to a time of the run.
func (r *reader) since(mono int64) time.Duration { return time.Duration(mono - r.result.Start) }

func (r *reader) fromResult() Run {
	x := r.result
	run := Run{
		Scenario: x.Scenario, File: x.File, Seed: x.Seed, Again: x.Again, Folder: x.Folder, Promises: x.Promises,
		Started: x.Started, Took: time.Duration(x.Seconds * float64(time.Second)), Clock: x.Start, End: r.since(max(x.Start, x.End)),
		Verdict: x.Verdict, Unknown: runfolder.KindOfUnknown(x), Summary: x.Summary, listed: x.Listed, Acknowledged: x.Load, Missing: []string{},
	}
	run.Warnings = x.Warnings
	run.Figures = FiguresOf(x)
	if x.Control != nil {
		run.Control = x.Control.Summary
	}
	for _, p := range r.folder.Manifest.Programs {
		run.Programs = append(run.Programs, Program{Role: p.Role, Path: p.Path, Version: p.Version, Bytes: p.Bytes, Modified: p.Modified})
	}
	run.NoMachines = r.folder.Manifest.NoMachines
	if x.Caught != nil {
		run.CaughtBy = x.Caught.By
	}
	if w, err := workload.Named(x.Workload); err == nil {
		run.Workload = w.Words
	}
	for _, f := range x.Findings {
		f.Notes = slices.DeleteFunc(slices.Clone(f.Notes), run.warnsOf)
		c := Check{
			Name: f.Check, Property: check.Rows().Row(f.Check).Promise, Verdict: f.Verdict, Summary: f.Summary, finding: f, Node: f.Node,
			Evidence: f.Evidence, Operations: f.Operations, Allowed: f.Allowed, Count: f.Count, Cycle: f.Cycle, Plots: f.Plots, Anomaly: f.Anomaly(),
		}
		if f.Kind == check.KindProperty {
			c.Property = `the property "` + f.Said + `" holds`
		}
		if f.When != 0 && x.Start != 0 {
			c.At = new(r.since(f.When))
		}
		if f.Seen != 0 && x.Start != 0 {
			c.Seen = new(r.since(f.Seen))
		}
		run.Checks = append(run.Checks, c)
	}
	for _, f := range x.Faults {
		run.Faults = append(run.Faults, Fault{
			Name: f.Name, Kind: f.Kind, Then: f.Then, Target: f.Target, Nodes: f.Nodes, Links: f.Links,
			From: r.since(f.From), To: r.since(cmp.Or(f.To, max(x.End, f.From))), Effect: f.Effect, Details: f.OtherDetails(), direction: f.Direction, hit: f.Request,
			how: f.How,
		})
	}
	return run
}

// scenario reads the scenario as it was written, and as it ran.
func (r *reader) scenario() {
	written, _ := os.ReadFile(r.folder.Path(runfolder.ScenarioFile)) // a plan that was built in code has no other text
	ran, err := os.ReadFile(r.folder.PlanPath())
	if err != nil {
		r.run.missing("The scenario file is missing: %v.", err)
		return
	}
	r.run.Source = cmp.Or(string(written), string(ran))
	if string(ran) != r.run.Source {
		r.run.Plan = string(ran)
	}
	p, err := plan.Parse(filepath.Base(r.folder.PlanPath()), ran)
	if err != nil {
		r.run.missing("The scenario file is of another version of the harness: %v.", err)
		return
	}
	r.run.Description, r.run.PlantedBug = p.Description, p.Cluster.Mutant
}
