package record

import (
	"context"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// Report says how close a replay is to its record.
type Report struct {
	Recorded   int         `json:"recorded"`   // decisions in the record
	Matched    int         `json:"matched"`    // recorded decisions that the replay has used
	Share      float64     `json:"share"`      // Matched/Recorded; for a record without decisions, 1 until the replay makes one, then 0
	Unrecorded int         `json:"unrecorded"` // decisions that the record does not have
	Torn       bool        `json:"torn"`       // the record ends in an incomplete line
	Divergence *Divergence `json:"divergence"` // the first message that differs from the recorded one

	Steps    int      `json:"steps"`  // recorded steps that came from the control API
	Made     int      `json:"made"`   // how many of these steps the replay has made so far
	Failed   []string `json:"failed"` // the errors of the first 16 steps that were rejected
	Triggers struct {
		Recorded int `json:"recorded"` // steps that triggers made
		Made     int `json:"made"`
	} `json:"triggers"`
}

// Divergence is a message that differs from the recorded one.
type Divergence struct {
	Key      string            `json:"key"`
	At       time.Duration     `json:"at"` // ns since the start of the session
	Recorded map[string]uint64 `json:"recorded"`
	Now      map[string]uint64 `json:"now"`
}

const maxFailures = 16

type replay struct {
	record *Record

	mu     sync.Mutex // guards the fields below
	report Report
	met    map[key]bool
}

func newReplay(record *Record) *replay {
	r := &replay{record: record, met: make(map[key]bool)}
	r.report.Recorded, r.report.Failed, r.report.Torn = len(record.decisions), []string{}, record.torn
	for _, l := range record.steps {
		switch {
		case isControl(l.Step.Cause):
			r.report.Steps++
		case isTrigger(l.Step.Cause):
			r.report.Triggers.Recorded++
		}
	}
	return r
}

func isTrigger(cause string) bool { return strings.HasPrefix(cause, chaos.CauseTrigger) }

func isControl(cause string) bool { return cause == chaos.CauseControl || cause == chaos.CauseReplay }

// run reapplies the recorded changes that came from the control API, each at its recorded offset from start.
func (r *replay) run(ctx context.Context, server *chaos.Server, start time.Time, log *slog.Logger) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for _, l := range r.record.steps {
		if !isControl(l.Step.Cause) {
			continue
		}
		timer.Reset(time.Until(start.Add(l.Offset)))
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
		}
		_, err := server.ApplyFor(chaos.CauseReplay, l.Step.Changes...)
		if err != nil {
			log.Warn("replay: a step was rejected", "err", err)
		}
		r.noteStep(err)
	}
	log.Info("replay: every step has been made")
}

func (r *replay) noteStep(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err == nil {
		r.report.Made++
	} else if len(r.report.Failed) < maxFailures {
		r.report.Failed = append(r.report.Failed, err.Error())
	}
}

// recall returns the recorded outcome of a decision, if there is one.
func (r *replay) recall(d fault.Decision, since time.Duration) (fault.Outcome, bool) {
	k := keyOf(d)
	recorded, ok := r.record.decisions[k]
	r.mu.Lock()
	defer r.mu.Unlock()
	if !ok {
		r.report.Unrecorded++
		return fault.Outcome{}, false
	}
	if !r.met[k] {
		r.met[k] = true
		r.report.Matched++
	}
	if now := readFields(r.record.head.Fields, d.Body); r.report.Divergence == nil && !maps.Equal(now, recorded.Fields) {
		r.report.Divergence = &Divergence{Key: k.String(), At: since, Recorded: recorded.Fields, Now: now}
	}
	return recorded.Outcome, true
}

func (r *replay) noteTrigger() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.report.Triggers.Made++
}

func (r *replay) shown() Report {
	r.mu.Lock()
	defer r.mu.Unlock()
	shown := r.report
	shown.Failed = append([]string{}, r.report.Failed...)
	switch {
	case shown.Recorded > 0:
		shown.Share = float64(shown.Matched) / float64(shown.Recorded)
	case shown.Unrecorded == 0:
		shown.Share = 1
	}
	return shown
}
