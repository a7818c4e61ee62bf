package hunt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/draw"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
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

// Hunt is a checklist, if the system has one, and then a search. For that, it implements [campaign.Work].
type Hunt struct {
	c        *campaign.Campaign
	strategy Strategy
	list     *checklist.List // nil: there is none
	hasDrawn bool
}

// New prepares a hunt.
func New(c *campaign.Campaign, strategy Strategy, o checklist.Options) (h *Hunt, err error) {
	h = &Hunt{c: c, strategy: strategy}
	c.HasRounds = c.HasRounds && strategy != Fixed
	if c.HasRounds {
		h.list, err = checklist.OpenBrief(c, o)
	}
	return h, err
}

// Do tries the list, and then searches: see [campaign.Campaign.Do].
func (h *Hunt) Do(ctx context.Context) (huntfolder.End, error) {
	if h.list == nil {
		return h.c.Do(ctx, h)
	}
	return h.c.Do(ctx, h.list, h)
}

// Progress returns the present one. Any goroutine may call it.
func (h *Hunt) Progress() campaign.Progress {
	if h.list == nil {
		return h.c.Progress()
	}
	return h.list.Progress()
}

func (*Hunt) IsOver() bool     { return false }
func (*Hunt) HasRun() bool     { return true }
func (*Hunt) HasSuspect() bool { return false }
func (*Hunt) Close() error     { return nil }

// NeedsOvertime allows one run after a list without faults, however long its survey has taken.
func (h *Hunt) NeedsOvertime() bool { return !h.hasDrawn && h.list != nil && h.list.CameOutEmpty }

// Run draws a plan, runs and records it, and deletes its folder unless it serves as an example.
func (h *Hunt) Run(ctx context.Context, r *campaign.Course) (err error) {
	r.Begin()
	r.Plan, err = h.draw(r.Run.Seed)
	if err != nil {
		return fmt.Errorf("generate the scenario of run %d: %w", r.Run.Number, err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.Dir)) }()
	ran, err := r.CarryOut(ctx, trial.Spec{NextRound: func(folder *runfolder.Folder) *plan.Plan { return h.nextRound(r, folder) }})
	r.Run.Survived = h.survivedBefore(ran.Spec.Plan, ran.Result)
	whole := ran.Result.Faults
	if ran.Result.Verdict != check.Pass {
		ran.Spec.Plan = untilShown(ran.Spec.Plan, ran.Result)
	}
	if err == nil && !ran.Result.Interrupted {
		ran, err = h.settle(ctx, r, ran)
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
	h.c.Lock()
	defer h.c.Unlock()
	return r.Record(ran, whole, findings.Blame{})
}

func (h *Hunt) draw(seed uint64) (*plan.Plan, error) {
	h.c.Lock()
	defer h.c.Unlock()
	h.hasDrawn = true
	if h.strategy == Fixed {
		return h.c.Drawer.Fixed(seed)
	}
	p, err := h.c.Drawer.Plan(seed, h.forPlans())
	if err == nil {
		h.c.Knowledge.Aimed(p)
	}
	return p, err
}

// forPlans returns what the next plan or round may rely on. The caller holds the lock.
func (h *Hunt) forPlans() draw.Known {
	known := h.c.Knowledge.Known()
	known.Aims = h.c.Findings.Unblamed(known.Aims)
	known.InRounds = h.c.HasRounds
	known.SlowStart = h.c.HasCostlyStarts()
	return known
}

var errNoTimeToRepeat = errors.New("the time for repeats is over")

// settle makes the follow-ups that a run needs. They may go on for one allowance after the search, because the last run may be the one in doubt.
func (h *Hunt) settle(ctx context.Context, r *campaign.Course, ran trial.Case) (trial.Case, error) {
	c := h.c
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
