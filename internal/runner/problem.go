package runner

import (
	"context"
	"errors"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// note records why a phase or a step failed. "limit" is the time limit that the plan set for it. It does nothing if err is nil, or if the
// run was ended from outside, which the system is not to blame for.
func (r *run) note(ctx context.Context, where string, err error, limit yamlfile.Duration) {
	if err == nil || ctx.Err() != nil {
		return
	}
	p := problemOf(where, err)
	late, isLate := errors.AsType[*stage.Late](err)
	if p.Where == plan.FindRestart {
		limit = r.o.System.Ready.Within
	} else if isLate {
		p.Along = strings.Join(r.stage.Ledger.DownAlong(), ", ")
	}
	if _, ok := errors.AsType[*stage.Violation](err); ok || errors.Is(err, cluster.ErrUncleanStop) {
		p.Kind = runfolder.Violation
	} else if isLate && late.MustHappen {
		if p.Since = r.phaseBegan; late.Waited > 0 {
			p.Since = record.Monotonic() - int64(late.Waited)
		}
		if p.Kind, p.Changing = runfolder.TimedOut, r.bestEffort.membersInDoubt; r.plan.Demands(r.o.System, limit) {
			p.Limit = time.Duration(limit)
		}
		p.Advice = p.Unpromised(r.o.System)
		if p.Where != plan.FindRestart {
			p.Status = r.unmatchedStatus(ctx)
		}
	}
	r.stage.NoteProblem(p)
}

// problemOf returns an obstacle with the facts that an error carries.
func problemOf(where string, err error) runfolder.Problem {
	p := runfolder.Problem{Where: where, Kind: runfolder.Obstacle, Text: err.Error(), What: err.Error()}
	if failed, ok := errors.AsType[*stepError](err); ok {
		p.Place.Step, p.What = failed.step.Name, failed.err.Error()
	}
	if restart, ok := errors.AsType[*stage.NotRestarted](err); ok {
		p.Where, err = plan.FindRestart, restart.NotReady
	}
	switch exit, ended := errors.AsType[*crash.Exit](err); {
	case errors.Is(err, disk.ErrUnsupported):
		p.About = check.KindNoDisks
	case errors.Is(err, errCheckWrote):
		p.About = runfolder.AboutCheckThatWrote
	case errors.Is(err, cluster.ErrSetup):
		p.About = check.KindSetup
	case ended:
		p.About = check.KindCrash
		p.Node = exit.Node
		p.Place.Code = exit.Frame
		p.Said = exit.Said
		p.Above = exit.Above
		p.Then = exit.Then
		p.Stdout = exit.Stdout
	}
	return p
}
