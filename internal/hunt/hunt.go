package hunt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// Strategy is a way to draw plans.
type Strategy string

// The strategies.
const (
	Plain Strategy = "plain" // each plan has a style of its own
	Fixed Strategy = "fixed" // see draw.Drawer.Fixed
)

// search is the [campaign.Work] that draws plans.
type search struct {
	c        *campaign.Campaign
	strategy Strategy
	list     *checklist.List // nil: there is none
	hasDrawn bool
}

// Open returns the works of a hunt: its checklist, if the system has one, and then its search.
func Open(c *campaign.Campaign, strategy Strategy, o checklist.Options) ([]campaign.Work, error) {
	c.HasRounds = c.HasRounds && strategy != Fixed
	if !c.HasRounds {
		return []campaign.Work{&search{c: c, strategy: strategy}}, nil
	}
	list, err := checklist.OpenBrief(c, o)
	return []campaign.Work{list, &search{c: c, strategy: strategy, list: list}}, err
}

func (*search) IsOver() bool     { return false }
func (*search) HasRun() bool     { return true }
func (*search) HasSuspect() bool { return false }
func (*search) Close() error     { return nil }

// NeedsOvertime allows one run after a list without faults, however long its survey has taken.
func (s *search) NeedsOvertime() bool { return !s.hasDrawn && s.list != nil && s.list.CameOutEmpty }

// Run draws a plan, runs and records it, and deletes its folder unless it serves as an example.
func (s *search) Run(ctx context.Context, r *campaign.LiveRun) (err error) {
	r.Begin()
	r.Plan, err = s.draw(r.Run.Seed)
	if err != nil {
		return fmt.Errorf("generate the scenario of run %d: %w", r.Run.Number, err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.Dir)) }()
	ran, err := r.CarryOut(ctx, trial.Spec{NextRound: func(folder *runfolder.Folder) *plan.Plan { return s.nextRound(r, folder) }})
	r.Run.Survived = s.survivedBefore(ran.Spec.Plan, ran.Result)
	whole := ran.Result.Faults
	if ran.Result.Verdict != check.Pass {
		ran.Spec.Plan = untilShown(ran.Spec.Plan, ran.Result)
	}
	if err == nil && !ran.Result.Interrupted {
		ran, err = s.settle(ctx, r, ran)
	}
	isLost := err != nil || trial.IsCutOff(ran.Result)
	switch why := campaign.WhyStopped(ctx); {
	case why != nil && isLost:
		return r.NoteStopped(ran.Result, why)
	case err != nil && len(r.Plan.Cluster.Vary) > 0:
		return fmt.Errorf("with the settings %s under vary: %w", strings.Join(r.Plan.Cluster.Vary, ", "), err)
	case isLost:
		return err
	}
	s.c.Lock()
	defer s.c.Unlock()
	return r.Record(ran, whole, findings.Blame{})
}

func (s *search) draw(seed uint64) (*plan.Plan, error) {
	s.c.Lock()
	defer s.c.Unlock()
	s.hasDrawn = true
	if s.strategy == Fixed {
		return s.drawer().Fixed(seed)
	}
	p, err := s.drawer().Plan(seed, s.forPlans())
	if err == nil {
		s.c.Knowledge.Aimed(p)
	}
	return p, err
}

// drawer returns the drawer for the next plan or round. The caller holds the lock.
func (s *search) drawer() draw.Drawer { return draw.Drawer{Repertoire: s.c.Repertoire} }

// forPlans returns what the next plan or round may rely on. The caller holds the lock.
func (s *search) forPlans() repertoire.Known {
	known := s.c.Knowledge.Known()
	known.Aims = s.c.Findings.Unblamed(known.Aims)
	known.InRounds = s.c.HasRounds
	known.SlowStart = s.c.HasCostlyStarts()
	return known
}

var errNoTimeToRepeat = errors.New("the time for repeats is over")

// settle makes the follow-ups that a run needs. They may go on for one allowance after the search, because the last run may be the one in doubt.
func (s *search) settle(ctx context.Context, r *campaign.LiveRun, ran trial.Case) (trial.Case, error) {
	c := s.c
	if runfolder.KindOfUnknown(ran.Result) == runfolder.InDoubt {
		c.InDoubt.Add(1)
		defer c.InDoubt.Add(-1)
	}
	var end time.Time
	if c.ShrinkFor > 0 {
		c.Lock()
		end = time.Now().Add(max(0, c.For-c.Elapsed()) + c.ShrinkFor)
		c.Unlock()
	}
	ctx, cancel := findings.Until(ctx, end, errNoTimeToRepeat)
	defer cancel()
	defer func() { r.IsOutOfTime = errors.Is(context.Cause(ctx), errNoTimeToRepeat) }()
	return c.Trials.Settle(ctx, ran, trial.Terms{
		LastRoundFirst: true,
		Spares:         func(d trial.Doubt) bool { return c.Findings.Spares(d, ran.Result.Faults) },
		HasTime:        func() bool { return !c.Holds(c.IsClosing) },
	})
}
