package validate

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// run is what the folder of a survey holds.
type run struct {
	folder   *runfolder.Folder
	sys      *system.System
	plan     *plan.Plan
	course   runfolder.Course
	states   []runfolder.State // oldest first
	began    map[string]int64  // by step
	history  []load.Operation
	commands runfolder.Commands
	steady   steady.Record
	findings []check.Finding // those that are not a pass, and that no row has shown yet
}

// Read returns the table for the folder of a run of p, which [Plan] has returned. "findings" are those of the judge. "refused" is the
// error of nodes that exited at their first start, or nil.
func Read(folder *runfolder.Folder, p *plan.Plan, findings []check.Finding, refused error) (Table, error) {
	r := &run{folder: folder, plan: p, began: map[string]int64{}}
	if err := r.load(); err != nil {
		return nil, err
	}
	return r.table(findings, refused), nil
}

func (r *run) table(findings []check.Finding, refused error) Table {
	r.findings = slices.DeleteFunc(slices.Clone(findings), func(f check.Finding) bool {
		return f.Verdict != check.Fail && f.Verdict != check.Unknown && !isOwn(f) || f.Check == plan.FindStart || f.Check == "load" || plan.OfTimeline(f)
	})
	t := Table{r.programs(), r.nodes(refused)}
	if r.course.Ready == 0 {
		return t
	}
	t = slices.Concat(t, r.steadyState(), r.operations(), r.testCommands(), r.status(), Table{r.traffic(), r.pause(), r.kill(), r.restart(), r.disk()}, r.actions(), Table{r.failover()}, r.healthy())
	return append(t, r.checks(t.Has(Fails))...)
}

// LacksDisks reports whether the nodes did not start because this machine cannot watch their disks.
func LacksDisks(findings []check.Finding) bool {
	return slices.ContainsFunc(findings, func(f check.Finding) bool { return f.Check == plan.FindStart && f.Kind == check.KindNoDisks })
}

func (r *run) load() (err error) {
	if r.sys, err = r.folder.System(); err != nil {
		return err
	}
	if r.course, err = r.folder.Course(); err != nil {
		return err
	}
	if r.commands, err = r.folder.Commands(); err != nil {
		return err
	}
	if r.steady, err = runfolder.ReadSteady(r.folder); err != nil {
		return err
	}
	err = runfolder.Each(r.folder, runfolder.HistoryFile, func(op load.Operation) { r.history = append(r.history, op) })
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return runfolder.Each(r.folder, runfolder.JournalFile, func(e runfolder.Entry) {
		if e.State != nil {
			r.states = append(r.states, *e.State)
		} else if e.Phase != nil {
			r.began[e.Phase.Name] = e.Phase.When
		}
	})
}

// failure returns why a step failed; "" if it did not.
func (r *run) failure(step string) string {
	for _, p := range r.course.Problems {
		if p.Place.Step != step {
			continue
		}
		if why := cmp.Or(p.Status, p.Unpromised(r.sys)); why != "" {
			return p.What + "; " + why
		}
		return p.What
	}
	return ""
}

func (r *run) startProblems() []runfolder.Problem {
	return slices.DeleteFunc(slices.Clone(r.course.Problems), func(p runfolder.Problem) bool { return p.Where != plan.FindStart })
}

// planned reports whether the plan has a step.
func (r *run) planned(step string) bool {
	return slices.ContainsFunc(r.plan.Timeline, func(st plan.Step) bool { return st.Name == step })
}

// fault returns the fault that a step began, if it has also ended.
func (r *run) fault(step string) (check.Fault, bool) {
	i := slices.IndexFunc(r.course.Faults, func(f check.Fault) bool { return f.Name == step })
	if i < 0 {
		return check.Fault{}, false
	}
	return r.course.Faults[i], r.course.Faults[i].To != 0
}

const notReached = "the run did not get that far"

// unseen returns the row of an ability whose step has not run to its end.
func (r *run) unseen(name, step string) Row {
	return Row{Name: name, Result: Unknown, Seen: cmp.Or(r.failure(step), notReached)}
}

// take removes the findings that belong to a row, and returns the summary of the first.
func (r *run) take(belongs func(check.Finding) bool) (summary string) {
	if i := slices.IndexFunc(r.findings, belongs); i >= 0 {
		summary = r.findings[i].Summary
	}
	r.findings = slices.DeleteFunc(r.findings, belongs)
	return summary
}

func (r *run) programs() Row {
	var found []string
	for _, p := range r.folder.Manifest.Programs {
		if p.Role == "node" && len(r.sys.Version) > 0 && p.Version != "" {
			found = append(found, p.Path+" ("+p.Version+")")
		} else if p.Role != "harness" && p.Role != "proxy" {
			found = append(found, p.Path)
		}
	}
	slices.Sort(found)
	return Row{Name: "programs", Result: Works, Seen: cmp.Or(strings.Join(slices.Compact(found), ", "), "found")}
}

func (r *run) nodes(refused error) Row {
	row := Row{Name: "nodes", Result: Fails, Advice: "correct `command`, `files` or `ready`; nothing else can be tried before that"}
	if r.sys.Compose {
		row.Advice = "correct that service's image, `command`, `environment` or `healthcheck`; nothing else can be tried before that"
	}
	switch problems := r.startProblems(); {
	case len(problems) > 0 && problems[0].About == check.KindSetup:
		row.Seen, row.Advice = problems[0].What, "correct `setup`; nothing else can be tried before that"
	case refused != nil:
		row.Seen = refused.Error()
	case r.course.Ready != 0:
		return Row{Name: row.Name, Result: Works, Seen: fmt.Sprintf("%d ready after %v", r.sys.Nodes, rounded(r.course.Ready-r.folder.Manifest.Clock))}
	case len(problems) == 0:
		return Row{Name: row.Name, Result: Unknown, Seen: notReached}
	default:
		row.Seen = problems[0].What
	}
	return row
}

// steadyState returns a row for each service.
func (r *run) steadyState() (t Table) {
	for _, name := range r.steady.Services.Names() {
		t = append(t, Row{Name: "service " + name, Result: Works, Seen: r.steady.Services[name].String()})
	}
	return t
}

func rounded(nanoseconds int64) time.Duration {
	return time.Duration(nanoseconds).Round(10 * time.Millisecond)
}

// operations returns a row for the kinds that work, one for each that does not, and one for those that the client lacks.
func (r *run) operations() Table {
	if !r.sys.Has(system.Clients) {
		return nil
	}
	if len(r.history) == 0 {
		seen := "no operation has ended"
		if problems := r.startProblems(); len(problems) > 0 {
			seen = problems[len(problems)-1].What // the clients start last
		}
		return Table{{Name: "client", Result: Fails, Seen: seen, Advice: "correct `client`"}}
	}
	ok := map[load.Kind]int{}
	for _, op := range r.history {
		if ok[op.Kind] += 0; op.Outcome == load.OK {
			ok[op.Kind]++
		}
	}
	var t Table
	var working, untried, lacking []string
	for _, kind := range r.course.Kinds {
		switch n, tried := ok[kind]; {
		case !tried:
			untried = append(untried, string(kind))
		case n > 0:
			working = append(working, fmt.Sprintf("%s %d", kind, n))
		default:
			t = append(t, Row{Name: "client: " + string(kind), Result: Fails, Seen: load.FirstProblem(r.history, kind), Advice: "correct " + r.clientKey(string(kind))})
		}
	}
	if len(t) > 1 && len(working) == 0 {
		return Table{{Name: "client", Result: Fails, Seen: "no operation succeeded; " + load.FirstProblem(r.history, ""), Advice: "correct `client`"}}
	}
	if len(working) > 0 {
		t = slices.Insert(t, 0, Row{Name: "client", Result: Works, Seen: "acknowledged: " + strings.Join(working, ", ")})
	}
	if len(untried) > 0 {
		t = append(t, Row{Name: "client", Result: Untried, Seen: fmt.Sprintf("%s: not in the workload %s", strings.Join(untried, ", "), r.course.Workload)})
	}
	for _, kind := range load.Kinds() {
		if !slices.Contains(r.course.Kinds, kind) && len(r.sys.Client.Requests) > 0 {
			lacking = append(lacking, string(kind))
		}
	}
	if len(lacking) > 0 {
		t = append(t, Row{Name: "client", Result: Undescribed, Advice: "write " + r.clientKey(strings.Join(lacking, ", ")) + ", if the system has them"})
	}
	return t
}

// clientKey names the part of the system file that defines operations.
func (r *run) clientKey(kinds string) string {
	switch {
	case len(r.sys.Client.Requests) > 0:
		return "`client: requests: " + kinds + "`"
	case len(r.sys.Client.Command) > 0:
		return "the client program, or list what it can do under `client: operations`"
	}
	return "`client`"
}

// actions returns a row for each action of the file, and for those that scenarios need.
func (r *run) actions() (t Table) {
	var working []string
	for _, name := range slices.Sorted(maps.Keys(r.sys.Actions)) {
		row := Row{Name: "action " + name, Result: Fails, Seen: r.failure(actionStep(name)), Advice: "correct `actions: " + name + "`", Ability: system.Can(name)}
		switch {
		case !r.planned(actionStep(name)):
			t = append(t, Row{Name: row.Name, Result: Untried, Seen: "it needs `status: leader`, another action, or another number of nodes"})
		case row.Seen != "" && !system.IsUpkeep(name) && len(r.course.Leaders) == 0 && r.sys.Has(system.Leader):
			t = append(t, r.unseen(row.Name, actionStep(name)))
		case row.Seen != "":
			t = append(t, row)
		case r.course.Ending != runfolder.Completed:
			t = append(t, r.unseen(row.Name, actionStep(name)))
		default:
			working = append(working, name)
		}
	}
	if len(working) > 0 {
		t = slices.Insert(t, 0, Row{Name: "actions", Result: Works, Seen: strings.Join(working, ", ")})
	}
	if !r.sys.Has(system.Upkeep) {
		t = append(t, Row{Name: "upkeep", Result: Undescribed, Advice: "write `actions`, such as snapshot or compact", Ability: system.Upkeep})
	}
	for _, name := range []string{system.ActionTransfer, system.ActionAdd, system.ActionRemove} {
		if a := system.Can(name); !r.sys.Has(a) && r.sys.Voters() > 1 && (name == system.ActionTransfer || r.sys.Has(system.Copies)) {
			t = append(t, undescribed("action "+name, a))
		}
	}
	return t
}

func undescribed(name string, a system.Ability) Row {
	return Row{Name: name, Result: Undescribed, Advice: "write `" + a.Key() + "`", Ability: a}
}

// checks returns a row for each finding that no other row has shown. If an ability fails, it is no news that the run did not recover.
func (r *run) checks(broken bool) (t Table) {
	for _, f := range r.findings {
		if broken && (f.Verdict == check.Unknown || f.Check == "recovery" || f.Check == findFinalReads) {
			continue
		}
		row := Row{Name: "check " + f.Check, Result: Unknown, Seen: f.Summary}
		switch f.Verdict {
		case check.Fail:
			row.Result = Fails
		case check.Pass, check.Allowed:
			row.Result = Works
		case check.NotObserved:
			row.Result = Untried
		}
		t = append(t, row)
	}
	return t
}

// isOwn reports whether a finding is about the system's own properties. It has a row even if they held, to show that they are read.
func isOwn(f check.Finding) bool {
	return f.Check == plan.FindAssertions || f.Check == plan.FindMetrics
}
