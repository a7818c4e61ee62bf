package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// problems judges what the runner has recorded about steps and waits that went wrong.
type problems struct {
	*facts
}

// findings returns a finding for each problem that the runner has recorded.
func (ps *problems) findings() (all []check.Finding) {
	for _, p := range ps.course.Problems {
		if isAbandoned(p) {
			continue
		}
		f := check.Finding{Check: p.Where, Verdict: check.Fail, Summary: p.Text, When: p.When, Since: p.Since, Kind: p.About, Place: p.Place, Said: p.Said}
		f.Above = p.Above
		f.Then = p.Then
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
func (ps *problems) untriedRounds(decided []check.Finding) []check.Finding {
	i := slices.IndexFunc(ps.course.Problems, isAbandoned)
	if i < 0 || check.Worst(decided) != check.Pass {
		return nil
	}
	p := ps.course.Problems[i]
	return []check.Finding{{Check: p.Where, Verdict: check.Unknown, Summary: p.Text, When: p.When, Place: p.Place}}
}

// problemOf returns the problem that a finding reports; the zero value if it reports none.
func (ps *problems) problemOf(f check.Finding) runfolder.Problem {
	if i := slices.IndexFunc(ps.course.Problems, func(p runfolder.Problem) bool { return p.Where == f.Check && p.When == f.When }); i >= 0 {
		return ps.course.Problems[i]
	}
	return runfolder.Problem{}
}

func (ps *problems) unmatchedStatus(f check.Finding) []trouble {
	return because(ps.problemOf(f).Status)
}

func (ps *problems) noPromisedTime(f check.Finding) []trouble {
	return because(ps.problemOf(f).Unpromised(ps.system))
}

func (ps *problems) changingMembers(f check.Finding) []trouble {
	if !ps.problemOf(f).Changing {
		return nil
	}
	return canCause("a change of members was unfinished", always()...)
}

func (ps *problems) sharedPower(f check.Finding) []trouble {
	along := ps.problemOf(f).Along
	if along == "" {
		return nil
	}
	return because(lostPowerToo(along))
}

func lostPowerToo(nodes string) string {
	return "but " + nodes + " had lost power too, because of a shared volume"
}

// clientsCutOff explains that a system was late while a fault kept the clients' requests from it, or its replies from them.
func (ps *problems) clientsCutOff(f check.Finding) []trouble {
	switch f.Check {
	case check.NameAvailability, findElections, plan.FindRestart: // the first leaves such times out itself; the others need no clients
		return nil
	}
	var hit []span
	for _, fault := range ps.course.Faults {
		if fault.HitsClients() {
			hit = append(hit, span{fault.From, fault.End()})
		}
	}
	return canCause("a network fault hit the clients", hit...)
}
