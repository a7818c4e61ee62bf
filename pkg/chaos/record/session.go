package record

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// Options configure a Session. The zero value neither records nor replays.
type Options struct {
	Seed   uint64       // the proxy's seed
	Out    io.Writer    // gets the record; nil: none
	Fields []string     // fields of the messages' bodies to note with each decision, so that a replay can tell where it diverges
	Replay *Record      // the record that Start replays; nil: none
	Logger *slog.Logger // nil: no log
}

// Session is the chaos.Recorder of one run of a proxy.
type Session struct {
	start  time.Time
	log    *slog.Logger
	writer *writer // nil if nothing is recorded
	replay *replay // nil if nothing is replayed

	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

// New begins a record. Give the session to the proxy in chaos.Options.Recorder, and call Start with the proxy.
func New(o Options) *Session {
	s := &Session{start: time.Now(), log: o.Logger}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	if o.Out != nil {
		s.writer = newWriter(o, s.start)
		s.wg.Go(func() { s.writer.flushUntil(s.ctx) })
	}
	if o.Replay != nil {
		s.replay = newReplay(o.Replay)
	}
	return s
}

// Start replays the recorded changes on server in the background. It does nothing if Options.Replay is nil.
func (s *Session) Start(server *chaos.Server) {
	if s.replay != nil {
		s.wg.Go(func() { s.replay.run(s.ctx, server, s.start, s.log) })
	}
}

// Close ends the session. It returns an error if the record could not be written completely. Close the proxy first.
func (s *Session) Close() error {
	s.cancel()
	s.wg.Wait()
	if s.writer == nil {
		return nil
	}
	return s.writer.close()
}

// Step implements chaos.Recorder.
func (s *Session) Step(a chaos.Applied) {
	if s.writer != nil {
		s.writer.step(a)
	}
	if s.replay != nil && isTrigger(a.Cause) {
		s.replay.noteTrigger()
	}
}

// Recall implements link.Recorder.
func (s *Session) Recall(d fault.Decision) (fault.Outcome, bool) {
	if s.replay == nil {
		return fault.Outcome{}, false
	}
	return s.replay.recall(d, time.Since(s.start))
}

// Record implements link.Recorder.
func (s *Session) Record(d fault.Decision) {
	if s.writer != nil {
		s.writer.decision(d)
	}
}

// ErrNoReplay is returned when nothing is being replayed.
var ErrNoReplay = errors.New("nothing is being replayed: start chaosproxy with --replay FILE")

// Report says how close the replay is to its record.
func (s *Session) Report() (Report, error) {
	if s.replay == nil {
		return Report{}, ErrNoReplay
	}
	return s.replay.shown(), nil
}
