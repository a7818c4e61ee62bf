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

// exits returns a finding for each process that has exited although no step ended it. A supervised service may exit, but not crash.
func (r *run) exits() (all []check.Finding) {
	for _, e := range r.unsupervised() {
		f := crashFinding(plan.FindExit, e.Node, e.Said, check.Place{Code: e.Frame})
		f.When, f.Summary = e.Mono, fmt.Sprintf("%s exited by itself: %s", e.Node, e.How)
		if e.OutOfMemory {
			f.Summary = fmt.Sprintf("%s ended: %s", e.Node, e.How)
		}
		all = append(all, f)
	}
	return all
}

func isExit(e cluster.Exit, f check.Finding) bool {
	return f.Check == plan.FindExit && f.Node == e.Node && f.When == e.Mono
}

// areLastWords reports whether a finding is an alarm that a process may have printed as it exited.
func areLastWords(exit int64, f check.Finding) bool {
	return f.Check == plan.FindOutput && !crash.IsSanitizer(f.Said) && (f.When == 0 || exit-exitLag <= f.When && f.When <= exit+exitLag)
}

// disturbedStart explains the end of a process whose first start a fault has hit. To panic is a common way to give up a start.
func (r *run) disturbedStart(f check.Finding) []trouble {
	for _, e := range r.course.Exits {
		if e.Disturbed && e.Node == f.Node && !crash.IsSanitizer(f.Said) && (isExit(e, f) || areLastWords(e.Mono, f)) {
			return because("but a fault had hit a request of the first start")
		}
	}
	return nil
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

func crashFinding(name, node, said string, place check.Place) check.Finding {
	return check.Finding{Check: name, Verdict: check.Fail, Kind: check.KindCrash, Node: node, Nodes: []string{node}, Place: place, Said: said}
}
