package runner

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// recorder writes the folder of a run. Several goroutines may use it.
type recorder struct {
	folder           *runfolder.Folder
	log              *slog.Logger
	journal          *runfolder.Journal
	history, samples io.Writer
	files            []*os.File
	machine          *gauge

	mu    sync.Mutex // guards state, and files that are replaced
	state runfolder.State
}

// createFolder writes the files that say what a run is about to do.
func createFolder(ctx context.Context, p *plan.Plan, o Options) (*runfolder.Folder, error) {
	systemText, systemErr := runfolder.SystemText(o.System)
	planText, planErr := p.Marshal()
	if err := errors.Join(systemErr, planErr); err != nil {
		return nil, err
	}
	d := runfolder.Description{System: systemText, Plan: planText, Scenario: p.Source()}
	if d.Scenario == nil {
		d.Scenario = planText
	}
	return runfolder.Create(o.Dir, runfolder.Manifest{
		Scenario: p.Name, Seed: o.Seed, Again: o.Again, Try: o.Try, Started: time.Now(), Clock: record.Monotonic(), Programs: programs(ctx, p, o),
		NoMachines: o.NoMachines,
	}, d)
}

func newRecorder(folder *runfolder.Folder, p *plan.Plan, o Options) (*recorder, error) {
	r := &recorder{folder: folder}
	for _, name := range []string{runfolder.HarnessLog, runfolder.JournalFile, runfolder.HistoryFile, runfolder.SamplesFile} {
		if _, err := r.create(name); err != nil {
			return nil, errors.Join(err, r.closeFiles())
		}
	}
	r.log = slog.New(slog.NewTextHandler(r.files[0], &slog.HandlerOptions{Level: slog.LevelDebug}))
	r.journal, r.history, r.samples = runfolder.NewJournal(r.files[1]), r.files[2], r.files[3]
	r.machine = watchMachine(o.Dir, o.System.ElectionTimeout(p.Cluster.Flags))
	return r, nil
}

// create makes a file that is closed with the recorder. Only the goroutine of the run may call it.
func (r *recorder) create(name string) (*os.File, error) {
	f, err := os.Create(r.folder.Path(name))
	if err == nil {
		r.files = append(r.files, f)
	}
	return f, err
}

// update changes the state of the run, adds what the cluster and the machine show now, and records it. c is nil if no cluster has started.
func (r *recorder) update(c *cluster.Cluster, change func(*runfolder.State)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := &r.state
	change(s)
	s.At, s.Machine = record.Monotonic(), r.machine.state()
	if c != nil {
		health := c.Network().Health()
		s.Nodes, s.Leaders, s.Exits, s.ProxyExited, s.DroppedPackets = nil, nil, c.Unexpected(), health.Exited, health.Dropped
		r.writePoints(c)
		now := c.Snapshot()
		for _, e := range c.Endpoints() {
			if e.Started {
				v := now.Views[e.ID]
				s.Nodes = append(s.Nodes, runfolder.Node{
					ID: e.ID, Events: r.relative(c.EventLog(e.ID)), Messages: r.relative(e.Messages), Leads: v.Leads(), Term: v.Term, Commit: v.Commit, Unread: v.Unread,
					Group: v.Group, NoClients: !e.Serves, Untested: e.Untested,
				})
			}
		}
		for _, e := range now.Elections {
			s.Leaders = append(s.Leaders, runfolder.Leader{Node: e.Node, Term: e.Term, Mono: e.Mono, Group: now.Views[e.Node].Group})
		}
	}
	for _, t := range r.machine.takeTroubles() {
		r.journal.Add(runfolder.Entry{Trouble: &t})
	}
	r.journal.Add(runfolder.Entry{State: s})
}

// countStep counts a step of a plan with best_effort.
func (r *recorder) countStep() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.state.Steps.Tried++
}

// countSkip counts a step as skipped.
func (r *recorder) countSkip(why string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state.Steps.Skipped++; r.state.Steps.Skipped == 1 {
		r.state.Steps.FirstSkipped = why
	}
}

// keepCurrent records the state again and again until stop is called, because a killed run is judged only up to its last state. The pause
// is a second, or a hundredth of the time so far, so that the journal of a long run stays small.
func (r *recorder) keepCurrent(ctx context.Context, c *cluster.Cluster) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		for began := time.Now(); sleep.For(ctx, max(time.Second, time.Since(began)/100)) == nil; {
			r.update(c, func(*runfolder.State) {})
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// relative returns the path of a node's file from the run folder, so that the folder can be moved.
func (r *recorder) relative(file string) string {
	dir, absErr := filepath.Abs(r.folder.Dir)
	inside, err := filepath.Rel(dir, file)
	if absErr != nil || err != nil {
		return file
	}
	return inside
}

func (r *recorder) writeJSON(name string, value any) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.folder.WriteJSON(name, value)
}

func (r *recorder) close() error {
	r.machine.stop()
	return errors.Join(r.journal.Err(), r.closeFiles())
}

func (r *recorder) closeFiles() error {
	var errs []error
	for _, f := range r.files {
		errs = append(errs, f.Close())
	}
	return errors.Join(errs...)
}
