package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// problems returns a finding for each problem that the runner has recorded.
func (r *run) problems() (all []check.Finding) {
	for _, p := range r.course.Problems {
		if isAbandoned(p) {
			continue
		}
		f := check.Finding{Check: p.Where, Verdict: check.Fail, Summary: p.Text, When: p.When, Since: p.Since, Kind: p.About, Place: p.Place, Said: p.Said}
		if p.Node != "" {
			f.Nodes = []string{p.Node}
		}
		switch {
		case p.Kind == runfolder.TimedOut || p.Kind == runfolder.Overdue:
			f.Class = check.Liveness
		case p.Kind != runfolder.Violation:
			if f.Verdict = check.Unknown; p.Along != "" {
				f.Summary += "; " + lostPowerToo(p.Along)
			}
		case p.About == check.KindCrash:
			f.Class = check.Crash
		default:
			f.Class = check.Safety
		}
		all = append(all, f)
	}
	return all
}

func isAbandoned(p runfolder.Problem) bool { return p.Kind == runfolder.Abandoned }

// untriedRounds returns a finding if a run has ended at a checkpoint, although all its failures are excused. It must not pass then.
func (r *run) untriedRounds(decided []check.Finding) []check.Finding {
	i := slices.IndexFunc(r.course.Problems, isAbandoned)
	if i < 0 || check.Worst(decided) != check.Pass {
		return nil
	}
	p := r.course.Problems[i]
	return []check.Finding{{Check: p.Where, Verdict: check.Unknown, Summary: p.Text, When: p.When, Place: p.Place}}
}

// problemOf returns the problem that a finding reports; the zero value if it reports none.
func (r *run) problemOf(f check.Finding) runfolder.Problem {
	if i := slices.IndexFunc(r.course.Problems, func(p runfolder.Problem) bool { return p.Where == f.Check && p.When == f.When }); i >= 0 {
		return r.course.Problems[i]
	}
	return runfolder.Problem{}
}

func (r *run) unmatchedStatus(f check.Finding) []trouble { return because(r.problemOf(f).Status) }

func (r *run) noPromisedTime(f check.Finding) []trouble {
	return because(r.problemOf(f).Unpromised(r.system))
}

func (r *run) changingMembers(f check.Finding) []trouble {
	if !r.problemOf(f).Changing {
		return nil
	}
	return canCause("a change of members was unfinished", always()...)
}

func (r *run) sharedPower(f check.Finding) []trouble {
	along := r.problemOf(f).Along
	if along == "" {
		return nil
	}
	return because(lostPowerToo(along))
}

func lostPowerToo(nodes string) string {
	return "but " + nodes + " had lost power too, because of a shared volume"
}

// clientsCutOff explains that a system was late while a fault kept the clients' requests from it, or its replies from them.
func (r *run) clientsCutOff(f check.Finding) []trouble {
	switch f.Check {
	case check.NameAvailability, findElections, plan.FindRestart: // the first leaves such times out itself; the others need no clients
		return nil
	}
	var hit []span
	for _, fault := range r.course.Faults {
		if fault.HitsClients() {
			hit = append(hit, span{fault.From, fault.End()})
		}
	}
	return canCause("a network fault hit the clients", hit...)
}
