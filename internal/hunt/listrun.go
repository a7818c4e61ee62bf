package hunt

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// surveyTime is how long the load runs until the list is made. A suite has passed twice before that.
const surveyTime = 4 * time.Second

// listRun is a run that tries rounds of the checklist. The hunt's lock guards it.
type listRun struct {
	course
	rounds   []*checklist.Round
	isSurvey bool
	end      time.Time // when it is cancelled; zero: never
	err      error     // of the hunt's own files, between two rounds
}

// beginListRun takes the first round of a run; nil if there is none. The caller holds mu.
func (h *Hunt) beginListRun(place *turn) (*listRun, error) {
	l := h.list
	if !h.hasListWork() {
		return nil, nil
	}
	r := &listRun{isSurvey: l.board == nil}
	steps := checklist.Calm(surveyTime)
	if system.HasSuite(h.o.Drawer.System) && h.o.Drawer.System.TestsFolder() == "" {
		steps = checklist.Calm(surveyTime / 4)
	}
	if r.isSurvey {
		l.isSurveyed = true
		l.surveys++
	} else {
		r.rounds = append(r.rounds, l.board.Next(h.demand(0, false)))
		steps = r.rounds[0].Steps
		r.end = h.endOfNarrowing(r.rounds[0].Items)
	}
	m := h.o.Folder.Manifest
	h.number += m.Shards
	h.progress.UnderWay++
	p, err := h.o.Drawer.Around(steps)
	if err == nil && !r.isSurvey && r.rounds[0].Items[0].NeedsOneClient {
		p.Load.Clients = 1
	}
	// All runs have the same seed, so that they choose the same test commands.
	r.course = course{hunt: h, plan: p, turn: place, run: &huntfolder.Run{Number: h.number, Seed: seedOf(m.Seed, 1), Identified: len(m.Files) > 0}}
	return r, err
}

// runListed makes one run for the list, if there is still something to do.
func (h *Hunt) runListed(ctx context.Context, place *turn) (err error) {
	h.mu.Lock()
	r, err := h.beginListRun(place)
	h.mu.Unlock()
	if r == nil || err != nil {
		place.end()
		return err
	}
	dir := filepath.Join(h.o.Folder.WorkDir(), fmt.Sprint(r.run.Number))
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	report, done := h.follow(fmt.Sprint("run ", r.run.Number))
	defer done()
	ctx, cancel := until(ctx, r.end, errNoTimeToNarrow)
	defer cancel()
	began := time.Now()
	var counting sync.WaitGroup
	running, stopCounting := context.WithCancel(ctx)
	counting.Go(func() { r.countMade(running, dir) })
	ran, err := r.carryOut(ctx, dir, report, r.nextRound)
	stopCounting()
	counting.Wait()
	isWhole := err == nil && r.err == nil && !trial.IsCutOff(ran.Result)
	var source checklist.Source
	if isWhole {
		source, err = h.survey(&runfolder.Folder{Dir: dir})
	}
	h.mu.Lock()
	h.noteLength(ran, place, time.Since(began))
	h.progress.UnderWay--
	h.list.isSurveyed = h.list.isSurveyed && !r.isSurvey
	if isWhole && err == nil {
		defer h.mu.Unlock()
		return errors.Join(r.conclude(ran, source), h.closeSuspicions(false), h.saveList())
	}
	for _, round := range r.rounds {
		h.list.board.Release(round.Items...)
	}
	h.mu.Unlock()
	if why := whyStopped(ctx); errors.Is(why, errStop) {
		return h.noteStopped(*r.run, ran.Result, dir, why)
	} else if why != nil {
		return nil
	}
	return errors.Join(err, r.err)
}

// countMade keeps the progress up to date within a round, which takes minutes with a long suite.
func (r *listRun) countMade(ctx context.Context, dir string) {
	const pause = 10 * time.Second
	for sleep.For(ctx, pause) == nil {
		folder, err := runfolder.Open(dir)
		if err != nil { // the run has not made it yet
			continue
		}
		past, _ := folder.Course() // the end of the round reports the error
		r.hunt.mu.Lock()
		r.noteMade(past.Faults)
		r.hunt.mu.Unlock()
	}
}

// noteMade takes the faults of the run so far. The caller holds mu.
func (r *listRun) noteMade(faults []check.Fault) {
	for _, round := range r.rounds {
		hit, _ := made(round, faults, math.MaxInt64)
		r.hunt.list.board.NoteMade(hit...)
	}
}

// nextRound is called after the survey, and after each round that has ended well. It returns the plan with one more, or nil.
func (r *listRun) nextRound(folder *runfolder.Folder) *plan.Plan {
	h := r.hunt
	reached, past, took, err := r.endRound(folder)
	commands, commandsErr := folder.Commands()
	var source checklist.Source
	var surveyErr error
	if len(r.rounds) == 0 {
		source, surveyErr = h.survey(folder)
	}
	mayGoOn := h.mayGoOn()
	h.mu.Lock()
	defer h.mu.Unlock()
	r.err = errors.Join(err, commandsErr, surveyErr)
	if r.err != nil {
		return nil
	}
	r.noteRound(reached, past, took)
	r.noteMade(past)
	if len(r.rounds) == 0 {
		h.list.learnStarts(folder, r.turn.length())
		h.list.hasOneRound = h.o.Drawer.System.Has(system.Clients) || h.o.Drawer.System.Tests.Destructive
		r.err = h.makeList(source)
		mayGoOn = true // a run without any fault would prove nothing
	} else if !h.o.Drawer.System.Has(system.NoLoad) && (h.o.Drawer.System.Has(system.Clients) || !checksEachRound(commands)) {
		h.list.hasOneRound = true
		return nil
	}
	if !mayGoOn || r.err != nil || r.isOver() {
		return nil
	}
	r.handBackMissed(past)
	d := h.demand(len(r.rounds), true)
	d.OnlySuspects = len(r.rounds) > 0 && (!r.endsInTime(took) || h.hasFirstFailure())
	round := h.list.board.Next(d)
	if round == nil {
		return nil
	}
	r.rounds = append(r.rounds, round)
	r.plan, r.err = draw.WithRound(r.plan, round.Steps).Checked()
	return r.plan
}

// handBackMissed lets the next round try the faults again that have met nothing in the last, for the first time. The caller holds mu.
func (r *listRun) handBackMissed(faults []check.Fault) {
	if len(r.rounds) == 0 {
		return
	}
	last := r.rounds[len(r.rounds)-1]
	hit, missed := made(last, faults, math.MaxInt64)
	if len(hit) == 0 { // another round would hardly do better
		return
	}
	for _, i := range missed {
		if !i.IsOptional && r.hunt.list.board.RetryOnce(i) {
			last.Items = slices.DeleteFunc(last.Items, func(other checklist.Item) bool { return other.Name() == i.Name() })
		}
	}
}

// isOver reports whether the run should get no further round. Its faults are judged only at its end. The caller holds mu.
func (r *listRun) isOver() bool {
	if len(r.rounds) == 0 {
		return false
	}
	last := r.rounds[len(r.rounds)-1]
	isOld := r.turn.sinceStarted() > roundsPerStart*r.turn.length()
	beginsCalibration := r.isSurvey && r.hunt.overlapsWaits() && system.HasSuite(r.hunt.o.Drawer.System) // it then runs beside the other rounds
	needsOwnVerdict := last.IsAlone || beginsCalibration || (last.IsSuspect && r.hunt.list.showsLate)
	isUnbounded := r.end.IsZero() && r.hunt.elapsed() >= r.hunt.o.For // suspects then need a run that their allowance ends
	return isOld || isUnbounded || needsOwnVerdict || slices.ContainsFunc(last.Items, func(i checklist.Item) bool { return i.Kind.EndsRun() || i.NeedsOneClient })
}
