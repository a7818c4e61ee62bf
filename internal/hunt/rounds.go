package hunt

import (
	"math"
	"slices"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// roundsPerStart is how many times as long as its start a run goes on with further rounds.
const roundsPerStart = 5

// nextRound is called after each round that has ended well. It returns the plan with one more, or nil.
func (s *search) nextRound(r *campaign.LiveRun, folder *runfolder.Folder) *plan.Plan {
	c := s.c
	commands, commandsErr := folder.Commands()
	_, took, err := r.EndRound(folder, commands)
	if err != nil || commandsErr != nil { // the end of the run reads these files again, and reports that
		return nil
	}
	mayGoOn := c.MayGoOn()
	c.Lock()
	defer c.Unlock()
	start, sinceStart := r.Times()
	isFresh := sinceStart < roundsPerStart*start
	hasSuccessor := c.Elapsed()+start+took < c.For // another run could get a verdict
	endsInTime := c.Elapsed()+took < c.For+max(took/2, campaign.Overtime)
	isWorthIt := mayGoOn && endsInTime && (isFresh || !hasSuccessor)
	if shrink.Faults(r.Plan) > 0 && !isWorthIt { // a run without any fault would prove nothing
		return nil
	}
	grown := s.drawer().Round(r.Plan, r.Run.Seed, s.forPlans())
	if grown == nil {
		return nil
	}
	c.Knowledge.Aimed(&plan.Plan{Timeline: grown.Timeline[len(r.Plan.Timeline):]})
	r.Plan = grown
	return grown
}

// troubledRound returns the first round in which something went wrong, of a run that has not passed.
func troubledRound(p *plan.Plan, result runfolder.Result) int {
	first := len(plan.Rounds(p)) - 1
	if result.Interrupted { // the checkpoint after its last fault may not have ended
		first = campaign.RoundAt(p, result, math.MaxInt64)
	}
	for _, f := range result.Findings {
		if f.Verdict == check.Fail || f.Verdict == check.Unknown {
			first = min(first, campaign.RoundAt(p, result, f.When))
		}
	}
	return first
}

// untilShown returns a plan without the rounds after that in which its run's symptoms of a verdict have shown. Those prove nothing.
func untilShown(p *plan.Plan, result runfolder.Result) *plan.Plan {
	last := 0
	for _, f := range result.Findings {
		switch {
		case f.Verdict != result.Verdict:
		case f.When == 0:
			last = campaign.RoundAt(p, result, math.MaxInt64)
		default:
			last = max(last, campaign.RoundAt(p, result, max(f.When, f.Seen)))
		}
	}
	return plan.OnlyRounds(p, 0, last)
}

// survivedBefore returns the aims of the rounds that a run had passed before something went wrong.
func (s *search) survivedBefore(p *plan.Plan, result runfolder.Result) (all []request.Aim) {
	if result.Verdict == check.Pass || len(plan.Rounds(p)) == 1 { // the record of a pass says so of all its aims
		return nil
	}
	commands, _ := (&runfolder.Folder{Dir: result.Folder}).Commands() // without them, no round counts
	s.c.Lock()
	defer s.c.Unlock()
	if s.c.Repertoire.System.Has(system.Clients) || !campaign.ChecksEachRound(commands) {
		return nil
	}
	troubled := troubledRound(p, result)
	for _, f := range result.Faults {
		if f.Request == nil || !f.HadEffect() || plan.RoundOf(p, f.Name) >= troubled {
			continue
		}
		if a := s.c.AimOf(f.Request); !slices.Contains(all, a) {
			all = append(all, a)
		}
	}
	return all
}
