package hunt

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// roundsPerStart is how many times as long as its start a run goes on with further rounds.
const roundsPerStart = 5

// course is a run of the search while it is under way. The hunt's lock guards it.
type course struct {
	hunt *Hunt
	run  *huntfolder.Run
	plan *plan.Plan // with its rounds so far
	turn *turn

	roundBegan  time.Time
	noted       int  // faults
	isOutOfTime bool // the repeats of its doubts have not ended
}

// carryOut completes a spec, and makes its run. That has rounds only if the system has them.
func (c *course) carryOut(ctx context.Context, s trial.Spec) (trial.Case, error) {
	h, report := c.hunt, s.Progress
	defer c.turn.end()
	c.roundBegan = time.Now()
	s.Plan = c.plan
	s.Seed = c.run.Seed
	s.IsOneOfMany = h.o.OnlyList && !h.o.First
	if !h.hasRounds {
		s.NextRound = nil
	} else {
		s.Progress = func(now stage.Progress) {
			if !slices.Contains([]string{"", "start", "judge"}, now.Phase) {
				c.turn.started()
			}
			report(now)
		}
	}
	ran, err := h.o.Trials.Run(ctx, s)
	ran.Spec.Progress = report // its turn is over
	if testcmd.IsUnfitSuite(err) {
		err = h.keepUnfit(err, s.Dir)
	}
	return ran, err
}

// nextRound is called after each round that has ended well. It returns the plan with one more, or nil.
func (c *course) nextRound(folder *runfolder.Folder) *plan.Plan {
	h := c.hunt
	commands, commandsErr := folder.Commands()
	reached, past, took, err := c.endRound(folder, commands)
	mayGoOn := h.mayGoOn()
	h.mu.Lock()
	defer h.mu.Unlock()
	if err != nil || commandsErr != nil { // the end of the run reads these files again, and reports that
		return nil
	}
	c.noteRound(reached, past, took)
	isFresh := c.turn.sinceStarted() < roundsPerStart*c.turn.length()
	hasSuccessor := h.elapsed()+c.turn.length()+took < h.o.For // another run could get a verdict
	isWorthIt := mayGoOn && c.endsInTime(took) && (isFresh || !hasSuccessor)
	if shrink.Faults(c.plan) > 0 && !isWorthIt { // a run without any fault would prove nothing
		return nil
	}
	grown := h.o.Drawer.Round(c.plan, c.run.Seed, h.forPlans())
	if grown == nil {
		return nil
	}
	h.knowledge.aimed(&plan.Plan{Timeline: grown.Timeline[len(c.plan.Timeline):]})
	c.plan = grown
	return grown
}

// endRound reads what the run has shown so far, and returns how long the round has taken.
func (c *course) endRound(folder *runfolder.Folder, commands runfolder.Commands) (_ reached, faults []check.Fault, took time.Duration, _ error) {
	c.turn.started()
	reached, reachedErr := requestsIn(folder, commands)
	past, pastErr := folder.Course()
	took = min(time.Since(c.roundBegan), c.turn.sinceStarted())
	c.roundBegan = time.Now()
	return reached, past.Faults, took, errors.Join(reachedErr, pastErr)
}

// noteRound takes the results of endRound. The caller holds mu.
func (c *course) noteRound(reached reached, faults []check.Fault, took time.Duration) {
	h := c.hunt
	h.longestRound = max(h.longestRound, took)
	h.knowledge.learnServices(reached.services)
	h.starts.notePass(reached.suiteTime)
	c.learn(reached, faults)
}

// endsInTime reports whether another round of some length would end in time. The caller holds mu.
func (c *course) endsInTime(took time.Duration) bool {
	return c.hunt.elapsed()+took < c.hunt.o.For+max(took/2, overtime)
}

// learn takes the requests that the run has shown so far, and the faults that have hit some. The caller holds mu.
func (c *course) learn(reached reached, faults []check.Fault) {
	k := c.hunt.knowledge
	fresh := k.requests.learn(c.hunt.o.Drawer.Aims(reached.requests, k.completed))
	k.requests.rank(c.hunt.o.Drawer.Writes(reached.requests.Totals), fresh, len(faults) > 0)
	k.suiteTime = max(k.suiteTime, reached.suiteTime)
	c.run.NewAims = append(c.run.NewAims, fresh...)
	c.run.Struck = append(c.run.Struck, k.requests.note(faults[min(c.noted, len(faults)):])...)
	c.noted = len(faults)
}

// troubledRound returns the first round in which something went wrong, of a run that has not passed.
func troubledRound(p *plan.Plan, result runfolder.Result) int {
	first := len(plan.Rounds(p)) - 1
	if result.Interrupted { // the checkpoint after its last fault may not have ended
		first = roundAt(p, result, math.MaxInt64)
	}
	for _, f := range result.Findings {
		if f.Verdict == check.Fail || f.Verdict == check.Unknown {
			first = min(first, roundAt(p, result, f.When))
		}
	}
	return first
}

// roundAt returns the round of the last fault that had begun at a moment.
func roundAt(p *plan.Plan, result runfolder.Result, when int64) (round int) {
	for _, f := range result.Faults {
		if f.From <= when {
			round = max(round, plan.RoundOf(p, f.Name))
		}
	}
	return round
}

// untilShown returns a plan without the rounds after that in which its run's symptoms of a verdict have shown. Those prove nothing.
func untilShown(p *plan.Plan, result runfolder.Result) *plan.Plan {
	last := 0
	for _, f := range result.Findings {
		switch {
		case f.Verdict != result.Verdict:
		case f.When == 0:
			last = roundAt(p, result, math.MaxInt64)
		default:
			last = max(last, roundAt(p, result, max(f.When, f.Seen)))
		}
	}
	return plan.OnlyRounds(p, 0, last)
}

// checksEachRound reports whether the checkpoints of a run leave no last check out.
func checksEachRound(commands runfolder.Commands) bool {
	isLeftOut := func(c runfolder.Command) bool {
		ranFirst := func(x runfolder.Execution) bool { return x.Command == c && x.Round == 0 }
		return c.Kind.IsLast() && !slices.ContainsFunc(commands.Executions, ranFirst)
	}
	return len(commands.Chosen) > 0 && !slices.ContainsFunc(commands.Chosen, isLeftOut)
}

// survivedBefore returns the aims of the rounds that a run had passed before something went wrong. The caller holds mu.
func (h *Hunt) survivedBefore(p *plan.Plan, result runfolder.Result) (all []request.Aim) {
	if result.Verdict == check.Pass || len(plan.Rounds(p)) == 1 { // the record of a pass says so of all its aims
		return nil
	}
	commands, _ := (&runfolder.Folder{Dir: result.Folder}).Commands() // without them, no round counts
	if h.o.Drawer.System.Has(system.Clients) || !checksEachRound(commands) {
		return nil
	}
	troubled := troubledRound(p, result)
	for _, f := range result.Faults {
		if f.Request == nil || !f.HadEffect() || plan.RoundOf(p, f.Name) >= troubled {
			continue
		}
		if a := h.knowledge.requests.aimOf(f.Request); !slices.Contains(all, a) {
			all = append(all, a)
		}
	}
	return all
}
