package recording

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
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// Recorder writes the folder of a run. Several goroutines may use it.
type Recorder struct {
	Folder  *runfolder.Folder
	Log     *slog.Logger
	Journal *runfolder.Journal
	History io.Writer // takes the operations of the clients
	Machine *Gauge

	samples io.Writer
	files   []*os.File

	mu    sync.Mutex // guards state, and files that are replaced
	state runfolder.State
}

// New makes the first files of a run, and begins to measure the machine. Waits for a processor are summed over "window".
func New(folder *runfolder.Folder, window time.Duration) (*Recorder, error) {
	r := &Recorder{Folder: folder}
	for _, name := range []string{runfolder.HarnessLog, runfolder.JournalFile, runfolder.HistoryFile, runfolder.SamplesFile} {
		if _, err := r.create(name); err != nil {
			return nil, errors.Join(err, r.closeFiles())
		}
	}
	r.Log = slog.New(slog.NewTextHandler(r.files[0], &slog.HandlerOptions{Level: slog.LevelDebug}))
	r.Journal, r.History, r.samples = runfolder.NewJournal(r.files[1]), r.files[2], r.files[3]
	r.Machine = watchMachine(folder.Dir, window)
	return r, nil
}

// create makes a file that is closed with the recorder. Only the goroutine of the run may call it.
func (r *Recorder) create(name string) (*os.File, error) {
	f, err := os.Create(r.Folder.Path(name))
	if err == nil {
		r.files = append(r.files, f)
	}
	return f, err
}

// Update changes the state of the run, adds what the cluster and the machine show now, and records it. c is nil if no cluster has started.
func (r *Recorder) Update(c *cluster.Cluster, change func(*runfolder.State)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := &r.state
	change(s)
	s.At, s.Machine = record.Monotonic(), r.Machine.state()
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
	for _, t := range r.Machine.takeTroubles() {
		r.Journal.Add(runfolder.Entry{Trouble: &t})
	}
	r.Journal.Add(runfolder.Entry{State: s})
}

// CountStep counts a step of a plan with best_effort.
func (r *Recorder) CountStep() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.state.Steps.Tried++
}

// CountSkip counts a step as skipped.
func (r *Recorder) CountSkip(why string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state.Steps.Skipped++; r.state.Steps.Skipped == 1 {
		r.state.Steps.FirstSkipped = why
	}
}

// KeepCurrent records the state again and again until stop is called, because a killed run is judged only up to its last state. The pause
// is a second, or a hundredth of the time so far, so that the journal of a long run stays small.
func (r *Recorder) KeepCurrent(ctx context.Context, c *cluster.Cluster) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		for began := time.Now(); sleep.For(ctx, max(time.Second, time.Since(began)/100)) == nil; {
			r.Update(c, func(*runfolder.State) {})
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// relative returns the path of a node's file from the run folder, so that the folder can be moved.
func (r *Recorder) relative(file string) string {
	dir, absErr := filepath.Abs(r.Folder.Dir)
	inside, err := filepath.Rel(dir, file)
	if absErr != nil || err != nil {
		return file
	}
	return inside
}

func (r *Recorder) writeJSON(name string, value any) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.Folder.WriteJSON(name, value)
}

// Close ends the measuring, and closes the files. It returns any error of the journal.
func (r *Recorder) Close() error {
	r.Machine.stop()
	return errors.Join(r.Journal.Err(), r.closeFiles())
}

func (r *Recorder) closeFiles() error {
	var errs []error
	for _, f := range r.files {
		errs = append(errs, f.Close())
	}
	return errors.Join(errs...)
}

// Recall reads the operations that have been recorded so far.
func (r *Recorder) Recall() (history []load.Operation) {
	if err := runfolder.Each(r.Folder, runfolder.HistoryFile, func(op load.Operation) { history = append(history, op) }); err != nil {
		r.Log.Warn("the history cannot be read", "err", err)
	}
	return history
}
