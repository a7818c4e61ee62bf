package judge

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/system"
)

const findElections = "elections"

// judgeCourse adds the findings about how the run went, beside those of the checks.
func (r *run) judgeCourse(e *check.Run, result *runfolder.Result) error {
	if r.folder.Manifest.Format == 0 {
		return r.keep(result)
	}
	result.Steps = r.course.Steps
	var own []check.Finding
	own, result.Properties = ownProperties(r)
	r.findings = slices.Concat(own, r.problems(), r.exits(), r.restarts(), alarms(r), r.findings)
	if r.course.ProxyExited {
		r.findings = append(r.findings, check.Finding{Check: "proxy-exit", Verdict: check.Unknown, Summary: "the proxy exited during the run"})
	}
	if n := r.course.DroppedPackets; n > 0 {
		r.findings = append(r.findings, check.Finding{
			Check: "link-faults", Verdict: check.Unknown,
			Summary: fmt.Sprintf("%d packets between the nodes were lost without a fault, because this machine was too busy: run less at once", n),
		})
	}
	if !r.course.Served || r.cutShort() {
		return nil
	}
	if b := r.plan.Expect.Elections; b != nil {
		r.findings = append(r.findings, elections(*b, result.Elections-r.course.FirstLeaders()))
	}
	if len(r.course.Transfers) > 0 && r.system.Has(system.Clients) {
		r.findings = append(r.findings, writeOutage(r.course.Transfers, e.History))
	}
	return nil
}

// keep takes over what only the result of a folder without a manifest knows.
func (r *run) keep(result *runfolder.Result) error {
	old, err := r.folder.Result()
	if err != nil {
		return err
	}
	result.Seconds, result.Elections = old.Seconds, old.Elections
	if old.Caught != nil && r.plan.ExpectFail == nil { // it came from --must-fail
		r.plan.ExpectFail = &plan.ExpectFail{Checks: []string{old.Caught.By}}
	}
	kept, err := r.folder.Kept()
	r.findings = append(r.findings, kept...)
	return err
}

// problems returns a finding for each problem that the runner has recorded.
func (r *run) problems() (all []check.Finding) {
	for _, p := range r.course.Problems {
		f := check.Finding{Check: p.Where, Verdict: check.Unknown, Summary: p.Text, When: p.When, Since: p.Since, Kind: p.About, Place: p.Place, Said: p.Said}
		if p.Node != "" {
			f.Nodes = []string{p.Node}
		}
		switch p.Kind {
		case runfolder.Overdue:
			f.Verdict, r.timed[p.Where] = check.Fail, true
		case runfolder.Violation:
			f.Verdict = check.Fail
		case runfolder.Unobserved:
			f.Verdict = check.NotObserved
		}
		r.excuseOne(&f) // before it is joined with another, which may have no excuse
		i := slices.IndexFunc(all, func(g check.Finding) bool { return g.Check == plan.FindRestart && g.Verdict == f.Verdict })
		if f.Check == plan.FindRestart && i >= 0 { // the end of the run tries again
			all[i].Evidence = append(all[i].Evidence, "and later: "+f.Summary)
			continue
		}
		all = append(all, f)
	}
	return all
}

// exits returns a finding for each node whose process has exited although no step ended it. It ignores exits after a disk error or with
// a damaged file, because a node is allowed to stop then. A supervised service may exit, but not crash.
func (r *run) exits() (all []check.Finding) {
	for _, e := range r.unsupervised() {
		f := crash(plan.FindExit, e.Node, e.Said, check.Place{Code: e.Frame})
		f.When, f.Summary = e.Mono, fmt.Sprintf("%s exited by itself: %s", e.Node, e.How)
		if e.OutOfMemory {
			f.Summary = fmt.Sprintf("%s ended: %s", e.Node, e.How)
		}
		r.excuseOne(&f)
		i := slices.IndexFunc(all, func(g check.Finding) bool { return g.Node == e.Node && g.Verdict == f.Verdict })
		switch {
		case !e.OutOfMemory && (e.DiskFailed || r.wasDamaged(e.Node, e.Mono)):
		case i >= 0:
			all[i].Later, all[i].More = append(all[i].Later, e.Mono), append(all[i].More, f)
			all[i].Evidence = append(all[i].Evidence, "and again after a restart: "+e.How)
		default:
			all = append(all, f)
		}
	}
	return all
}

// unsupervised returns the exits for which a restart is no answer.
func (r *run) unsupervised() []cluster.Exit {
	_, ignore, _ := r.system.Output.Patterns() // alarms reports the error
	return slices.DeleteFunc(slices.Clone(r.course.Exits), func(e cluster.Exit) bool {
		ignored := slices.ContainsFunc(ignore, func(p *regexp.Regexp) bool { return p.MatchString(e.Said) })
		return e.Restarted && !e.OutOfMemory && (!e.Crashed || ignored)
	})
}

// restarts returns a finding that passes if supervisors have restarted services, and no exit was anything worse.
func (r *run) restarts() []check.Finding {
	if len(r.course.Exits) == 0 || len(r.unsupervised()) > 0 {
		return nil
	}
	f := check.Finding{Check: plan.FindExit, Verdict: check.Pass}
	counts := map[string]int{}
	for _, e := range r.course.Exits {
		if counts[e.Node]++; counts[e.Node] == 1 {
			f.Evidence = append(f.Evidence, e.Node+" first exited with "+e.How)
		}
	}
	var words []string
	for _, node := range slices.Sorted(maps.Keys(counts)) {
		words = append(words, fmt.Sprintf("%s %d", node, counts[node]))
	}
	f.Summary = "nothing crashed; restarts by the supervisor: " + strings.Join(words, ", ")
	return []check.Finding{f}
}

func crash(name, node, said string, place check.Place) check.Finding {
	return check.Finding{Check: name, Verdict: check.Fail, Kind: check.KindCrash, Node: node, Nodes: []string{node}, Place: place, Said: said}
}

func (r *run) wasDamaged(node string, when int64) bool {
	return slices.ContainsFunc(r.course.Faults, func(f check.Fault) bool {
		return f.Kind == check.FaultDamage && f.Affects(node) && f.From < when && when < f.End()
	})
}

// elections compares the number of leaders after the first with what the scenario expects.
func elections(b plan.Bounds, later int) check.Finding {
	f := check.Finding{Check: findElections, Verdict: check.Pass, Summary: fmt.Sprintf("%d leaders elected after the first one", later)}
	if later < b.Min {
		f.Verdict, f.Summary = check.Unknown, fmt.Sprintf("%s, at least %d expected", f.Summary, b.Min)
	}
	if b.Max != nil && later > *b.Max {
		f.Verdict, f.Summary = check.Fail, fmt.Sprintf("%s, at most %d expected", f.Summary, *b.Max)
	}
	return f
}
