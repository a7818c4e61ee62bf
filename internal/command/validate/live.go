package validate

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const (
	lookPause = 500 * time.Millisecond
	// longestSilence is how long the user waits without a word.
	longestSilence = 10 * time.Second
)

// printer prints each row of a table once, as soon as it is known.
type printer struct {
	out       io.Writer
	notes     io.Writer // for what the run waits for
	sys       *system.System
	catalogue []*plan.Plan

	printed  Table
	lastWord time.Time
	progress atomic.Value // the latest stage.Progress
}

// noteProgress may be called from any goroutine.
func (p *printer) noteProgress(now stage.Progress) { p.progress.Store(now) }

// print prints the rows that are new. A row whose result has changed is printed again.
func (p *printer) print(t Table) error {
	fresh := slices.DeleteFunc(slices.Clone(t), func(row Row) bool {
		return slices.ContainsFunc(p.printed, func(old Row) bool { return old.Name == row.Name && old.Result == row.Result })
	})
	if p.printed = append(p.printed, fresh...); len(fresh) > 0 {
		p.lastWord = time.Now()
	}
	return fresh.Write(p.out, p.sys, p.catalogue)
}

// follow prints the results of the run in a folder while it goes on, until stop is called.
func (p *printer) follow(ctx context.Context, dir string, tried *plan.Plan) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	p.lastWord = time.Now()
	done.Go(func() {
		for began, seen := time.Now(), int64(-1); sleep.For(ctx, lookPause) == nil; {
			folder, err := runfolder.Open(dir)
			if err != nil {
				continue // it is being made
			}
			r := &run{folder: folder, plan: tried, began: map[string]int64{}}
			if r.load() != nil {
				continue // a line is half written
			}
			if now := r.course.Ready + int64(len(r.began)); now != seen {
				seen = now
				p.printSettled(ctx, r)
			}
			if time.Since(p.lastWord) >= longestSilence {
				p.lastWord = time.Now()
				fmt.Fprintf(p.notes, "(after %v: %s)\n", time.Since(began).Round(time.Second), oneLine(p.awaited(r)))
			}
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// awaited names the processes that are not ready, or the pass of the suite, or else what the run waits for.
func (p *printer) awaited(r *run) string {
	if now, _ := p.progress.Load().(stage.Progress); now.Waiting != "" || now.Outlook != "" || now.Purpose != "" {
		return terminal.Doing(now)
	}
	return r.awaited()
}

func (p *printer) printSettled(ctx context.Context, r *run) {
	var findings []check.Finding
	due := func(name string) bool {
		return !slices.ContainsFunc(p.printed, func(row Row) bool { return row.Name == name })
	}
	failed := func(x runfolder.Execution) bool { return x.Outcome == runfolder.Failed && due(x.Command.String()) }
	if r.over(stepHealed) && due(rowPartition) || slices.ContainsFunc(r.commands.Executions, failed) {
		result, err := judge.Folder(ctx, r.folder) // it knows whether nodes had a way past the cut, and why a command failed
		if err != nil || ctx.Err() != nil {
			return
		}
		findings = result.Findings
	}
	_ = p.print(r.settled(r.table(findings, nil))) // printing the last rows meets the same error
}

// settled returns the rows of an unfinished run that say whether something works, and whose steps are over.
func (r *run) settled(t Table) Table {
	last := map[string]string{
		"client": stepCalm, system.Leader.Key(): stepCalm, system.Commit.Key(): stepCalm, system.Term.Key(): stepReplaced,
		rowDisk: stepDisk, rowPartition: stepHealed, "pause": stepResumed, rowFailover: stepReplaced, "kill": stepRestart,
	}
	return slices.DeleteFunc(t, func(row Row) bool {
		switch {
		case row.Result != Works && row.Result != Fails, row.isLate:
			return true
		case row.Name == "programs", row.Name == "nodes", strings.HasPrefix(row.Name, "action "): // an action has a row once it has failed
			return false
		case slices.ContainsFunc(r.commands.Chosen, func(c runfolder.Command) bool { return c.String() == row.Name }):
			return row.Result == Works // it may still fail
		case strings.HasPrefix(row.Name, "client: "):
			return !r.over(stepCalm)
		}
		return !r.over(last[row.Name])
	})
}

// over reports whether a step has ended.
func (r *run) over(step string) bool {
	_, latest := r.current()
	return r.began[step] != 0 && r.began[step] < latest
}

// current returns the step or the phase that began last, and when.
func (r *run) current() (name string, since int64) {
	for step, when := range r.began {
		if when > since {
			name, since = step, when
		}
	}
	return name, since
}

// awaited says what an unfinished run waits for, and what it has seen instead.
func (r *run) awaited() string {
	step, since := r.current()
	recent := slices.DeleteFunc(slices.Clone(r.history), func(op load.Operation) bool { return op.Call < since })
	text := "the step " + step + " is not over"
	switch {
	case r.course.Ready == 0 && r.sys.Compose:
		return "waiting for the services to start; their logs are in " + r.folder.Dir
	case r.course.Ready == 0:
		return "waiting for `ready` of the nodes, and for `setup`; their logs are in " + r.folder.Dir
	case r.course.Start == 0 && len(r.course.Leaders) == 0 && r.sys.Has(system.Leader):
		if text = "waiting for a node whose `status: leader` is true"; unread(r.states) != "" {
			text += "; " + unread(r.states)
		}
		return text
	case !r.course.Served && r.began[stepCalm] == 0:
		text = "waiting for the first operation to succeed"
	}
	if problem := load.FirstProblem(recent, ""); problem != "" {
		text += "; " + problem
	}
	return text
}
