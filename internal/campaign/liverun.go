package campaign

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
)

// LiveRun is a run while it is under way.
type LiveRun struct {
	Run         campaignfolder.Run
	Dir         string
	Plan        *plan.Plan // with its rounds so far
	IsOutOfTime bool       // the repeats of its doubts have not ended

	campaign   *Campaign
	turn       *turn // nil: the system has no rounds
	report     func(stage.Progress)
	done       func()
	roundBegan time.Time
	noted      int // faults
}

// Begin gives the run the next number of this shard, with its seed and its folder.
func (r *LiveRun) Begin() {
	c, m := r.campaign, &r.campaign.Folder.Manifest
	c.Lock()
	c.number += m.Shards
	r.Run = campaignfolder.Run{Number: c.number, Seed: findings.SeedOf(m.Seed, c.number), Identified: len(m.Files) > 0}
	c.Unlock()
	r.Dir = filepath.Join(c.Folder.WorkDir(), fmt.Sprint(r.Run.Number))
	r.report, r.done = c.Follow(fmt.Sprint("run ", r.Run.Number))
}

// CarryOut completes a spec, and makes its run. That has rounds only if the system has them.
func (r *LiveRun) CarryOut(ctx context.Context, s trial.Spec) (trial.Case, error) {
	c, began := r.campaign, time.Now()
	defer r.turn.end()
	r.roundBegan = began
	s.Plan = r.Plan
	s.Dir = r.Dir
	s.Seed = r.Run.Seed
	s.Progress = r.report
	if !c.HasRounds {
		s.NextRound = nil
	} else {
		r.turn.isLight = s.OnlyTest != ""
		s.Progress = func(now stage.Progress) {
			if !slices.Contains([]string{"", "start", "judge"}, now.Phase) {
				r.turn.started()
			}
			r.report(now)
		}
	}
	ran, err := c.Trials.Run(ctx, s)
	ran.Spec.Progress = r.report // its turn is over
	c.Lock()
	defer c.Unlock()
	c.noteLength(ran, r.turn, time.Since(began))
	if testcmd.IsUnfitSuite(err) {
		err = c.keepUnfit(err, s.Dir)
	}
	return ran, err
}

// noteLength learns how long a run takes. Of one with rounds, only its start and one round count. The caller holds the lock.
func (c *Campaign) noteLength(ran trial.Case, place *turn, took time.Duration) {
	if len(plan.Rounds(ran.Spec.Plan)) > 1 {
		took = place.length() + c.longestRound
	}
	c.longest = max(c.longest, took)
	hasVerdict := ran.Result.Verdict == check.Pass || ran.Result.Verdict == check.Fail
	isLight := ran.Spec.OnlyTest != ""
	if hasVerdict && !isLight && (c.quickest == 0 || took < c.quickest) {
		c.quickest = took
	}
}

// Times returns how long the start of the run has taken, and how long ago it has ended.
func (r *LiveRun) Times() (start, since time.Duration) { return r.turn.length(), r.turn.sinceStarted() }

// EndRound learns from what the run has shown so far. It returns all its faults, and how long the round has taken.
func (r *LiveRun) EndRound(folder *runfolder.Folder, commands runfolder.Commands) (faults []check.Fault, took time.Duration, _ error) {
	c := r.campaign
	r.turn.started()
	reached, reachedErr := requestsIn(folder, commands)
	past, pastErr := folder.Course()
	if err := errors.Join(reachedErr, pastErr); err != nil {
		return nil, 0, err
	}
	took = min(time.Since(r.roundBegan), r.turn.sinceStarted())
	r.roundBegan = time.Now()
	c.Lock()
	defer c.Unlock()
	c.longestRound = max(c.longestRound, took)
	c.Knowledge.learnServices(reached.services)
	c.starts.notePass(reached.suiteTime)
	r.learn(reached, past.Faults)
	return past.Faults, took, nil
}

// learn takes the requests that the run has shown so far, and the faults that have hit some. The caller holds the lock.
func (r *LiveRun) learn(reached reached, faults []check.Fault) {
	k := r.campaign.Knowledge
	fresh := k.requests.learn(r.campaign.Repertoire.Aims(reached.requests, k.completed))
	k.requests.rank(r.campaign.Repertoire.Writes(reached.requests.Totals), fresh, len(faults) > 0)
	k.SuiteTime = max(k.SuiteTime, reached.suiteTime)
	r.Run.NewAims = append(r.Run.NewAims, fresh...)
	r.Run.Struck = append(r.Run.Struck, k.requests.note(faults[min(r.noted, len(faults)):])...)
	r.noted = len(faults)
}

// RoundAt returns the round of the last fault that had begun at a moment.
func RoundAt(p *plan.Plan, result runfolder.Result, when int64) (round int) {
	for _, f := range result.Faults {
		if f.From <= when {
			round = max(round, plan.RoundOf(p, f.Name))
		}
	}
	return round
}

// ChecksEachRound reports whether the checkpoints of a run leave no last check out.
func ChecksEachRound(commands runfolder.Commands) bool {
	isLeftOut := func(c runfolder.Command) bool {
		ranFirst := func(x runfolder.Execution) bool { return x.Command == c && x.Round == 0 }
		return c.Kind.IsLast() && !slices.ContainsFunc(commands.Executions, ranFirst)
	}
	return len(commands.Chosen) > 0 && !slices.ContainsFunc(commands.Chosen, isLeftOut)
}
