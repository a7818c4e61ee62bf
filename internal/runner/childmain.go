package runner

import (
	"context"
	"errors"
	"os"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/child"
	"whitewater/internal/runner/testcmd"
)

// helpers returns the processes that this package starts.
func helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: childName, Run: childMain},
	}
}

// childMain is the child's side of runInChild.
func childMain([]string) error {
	got := replies{make(chan bool, 1), make(chan string, 1)}
	ctx, parent, told, err := child.Accept[runRequest](got.add)
	if err != nil {
		return err
	}
	last := report{Done: true}
	var held Held
	hold := func(h Held) {
		held = h
		last.Held = true
	}
	if err := told.carryOut(ctx, parent, got, hold); err != nil {
		_, last.Settings = errors.AsType[*cluster.SettingsError](err)
		last.Unfit = testcmd.IsUnfitSuite(err)
		last.Err = err.Error()
		last.Said = crash.WordsIn(err)
	}
	tell(parent, last)
	if last.Held {
		<-ctx.Done()
		if err := held.Release(); err != nil {
			return err
		}
	}
	parent.Leave()
	return nil
}

// tell drops the report if the parent has ended. This process then ends too.
func tell(parent *child.Parent, r report) { _ = parent.Report(r) }

// replies are those of the parent. A question whose context ends is the last of its kind, so at most one answer is left.
type replies struct {
	decided chan bool
	more    chan string
}

func (got replies) add(r reply) {
	if r.More != nil {
		got.more <- *r.More
	} else {
		got.decided <- r.Decided
	}
}

// carryOut makes the run in this process.
func (told runRequest) carryOut(ctx context.Context, parent *child.Parent, got replies, hold func(Held)) error {
	folder, p, err := told.read()
	if err != nil {
		return err
	}
	sys, err := parent.Init(p.Cluster.Nodes + p.Cluster.Spares)
	if err != nil {
		return err
	}
	o := Options{System: sys, Dir: told.Dir, Seed: folder.Manifest.Seed, Tools: told.Tools, Manner: told.Manner}
	o.Progress = func(p Progress) { tell(parent, report{Progress: &p}) }
	if told.Hold {
		o.Hold = hold
		o.socket = child.Inherited(0)
	}
	if told.Ask {
		o.Decided = func(ctx context.Context, _ *runfolder.Folder) bool {
			tell(parent, report{Ask: true})
			select {
			case certain := <-got.decided:
				return certain
			case <-ctx.Done():
				return false
			}
		}
	}
	if told.Rounds {
		o.more = func(*runfolder.Folder) []byte {
			tell(parent, report{More: true})
			return []byte(<-got.more) // if the parent ends, so does this process
		}
	}
	return runHere(ctx, p, o, folder)
}

// read returns what the parent has put into the folder.
func (told runRequest) read() (*runfolder.Folder, *plan.Plan, error) {
	folder, err := runfolder.Open(told.Dir)
	if err != nil {
		return nil, nil, err
	}
	text, err := os.ReadFile(folder.PlanPath())
	if err != nil {
		return nil, nil, err
	}
	p, err := plan.Parse(folder.PlanPath(), text)
	if err != nil {
		return nil, nil, err
	}
	p.SetLines(told.Lines)
	return folder, p, nil
}
