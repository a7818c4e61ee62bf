package judge

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
)

// exits judges the processes that have ended although no step ended them.
type exits struct {
	*facts
}

// findings returns a finding for each process that has exited although no step ended it. A supervised service may exit, but not crash.
func (x *exits) findings() (all []check.Finding) {
	for _, e := range x.unsupervised() {
		f := crashFinding(plan.FindExit, e.Node, e.Said, check.Place{Code: e.Frame})
		f.Above = e.Above
		f.Then = e.Then
		f.When, f.Summary = e.Mono, fmt.Sprintf("%s exited by itself: %s", e.Node, e.How)
		if e.OutOfMemory {
			f.Summary = fmt.Sprintf("%s ended: %s", e.Node, e.How)
		}
		if e.Restarted && passesOnError(e) {
			f.RestsOn = excuseDependency
		}
		all = append(all, f)
	}
	return all
}

// diedOfHardSignal reports whether a process has ended by a signal with which no runtime ends a panic.
func diedOfHardSignal(e cluster.Exit) bool {
	const sigill, sigbus, sigfpe, sigsegv = 4, 7, 8, 11 // on Linux, where runs are made
	return slices.Contains([]int{sigill, sigbus, sigfpe, sigsegv}, e.Code-128)
}

// passesOnError reports whether a process has ended with a panic or an exception that only passes on the error of a call.
func passesOnError(e cluster.Exit) bool {
	if diedOfHardSignal(e) && !crash.IsFailedCall(e.Last) { // in process 1, abort() ends with SIGSEGV
		return false
	}
	return crash.IsFailedCall(e.Said) && (crash.IsReport(e.Said) || e.Frame != "")
}

// lostDependency explains a panic with the error of a call to another service. It is the same as logging that error and exiting.
func (x *exits) lostDependency(f check.Finding) []trouble {
	if f.RestsOn != excuseDependency || !isApplication(x.system, f.Node) || !x.othersWereDisturbed(f) {
		return nil
	}
	for _, e := range x.course.Exits {
		if e.Node == f.Node && !e.Restarted && areLastWords(e.Mono, f) {
			return nil
		}
	}
	return because("that is allowed, because it only passes on the error of a call to another service")
}

// othersWereDisturbed reports whether a call of a finding's node may have failed. A broken connection can show long after its fault.
func (x *exits) othersWereDisturbed(f check.Finding) bool {
	if x.course.Start == 0 || f.When <= x.course.Start { // the others may still be starting
		return true
	}
	for _, fault := range x.course.Faults {
		if fault.From <= f.When+exitLag && x.mayBreakCall(fault, f.Node) {
			return true
		}
	}
	return slices.ContainsFunc(x.course.Exits, func(e cluster.Exit) bool { return e.Node != f.Node && e.Mono <= f.When+exitLag })
}

// mayBreakCall is false for a fault that only ends a node, or harms its files. An EOF after that comes from such a file.
func (x *exits) mayBreakCall(fault check.Fault, node string) bool {
	if !fault.Affects(node) || len(fault.Nodes) > 1 {
		return true
	}
	fails, loses := harms(x.plan, fault)
	harmsFiles := fails || loses || fault.Kind == check.FaultDamage || fault.Then == check.ThenError
	return !fault.Kills() && !harmsFiles
}

func isExit(e cluster.Exit, f check.Finding) bool {
	return f.Check == plan.FindExit && f.Node == e.Node && f.When == e.Mono
}

// areLastWords reports whether a finding is an alarm that a process may have printed as it exited.
func areLastWords(exit int64, f check.Finding) bool {
	return f.Check == plan.FindOutput && !crash.IsSanitizer(f.Said) && (f.When == 0 || exit-exitLag <= f.When && f.When <= exit+exitLag)
}

// unsupervised returns the exits for which a restart is no answer.
func (x *exits) unsupervised() []cluster.Exit {
	_, ignore, _ := x.system.Output.Patterns() // alarms reports the error
	return slices.DeleteFunc(slices.Clone(x.course.Exits), func(e cluster.Exit) bool {
		ignored := slices.ContainsFunc(ignore, func(p *regexp.Regexp) bool { return p.MatchString(e.Said) })
		return e.Restarted && !e.OutOfMemory && (!e.Crashed || ignored)
	})
}

// restarts returns a finding that passes if supervisors have restarted services, and no exit was anything worse.
func (x *exits) restarts() []check.Finding {
	if len(x.course.Exits) == 0 || len(x.unsupervised()) > 0 {
		return nil
	}
	f := check.Finding{Check: plan.FindExit, Verdict: check.Pass}
	counts := map[string]int{}
	first := map[string]string{}
	last := map[string]string{}
	for _, e := range x.course.Exits {
		if counts[e.Node]++; counts[e.Node] == 1 {
			first[e.Node] = e.How
		}
		last[e.Node] = e.How
	}
	var words []string
	for _, node := range slices.Sorted(maps.Keys(counts)) {
		words = append(words, fmt.Sprintf("%s %d", node, counts[node]))
		f.Evidence = append(f.Evidence, node+" first exited with "+first[node])
		if last[node] != first[node] { // the first error is often only that of the fault
			f.Evidence = append(f.Evidence, node+" last exited with "+last[node])
		}
	}
	f.Summary = "nothing crashed; restarts by the supervisor: " + strings.Join(words, ", ")
	return []check.Finding{f}
}

func crashFinding(name, node, said string, place check.Place) check.Finding {
	return check.Finding{Check: name, Verdict: check.Fail, Kind: check.KindCrash, Node: node, Nodes: []string{node}, Place: place, Said: said}
}
