package app

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network/lan"
)

// Settling knows how long the system may take to notice a connection that a fault has made one side forget.
type Settling struct {
	on           Setting
	forgottenUse func() time.Time // see [lan.ForgottenUse]

	roundBegan time.Time // zero for the first
	earlier    time.Time // the result of settles when the round began
	healedAt   time.Time
}

// NewSettling returns the Settling of a run in its first round.
func NewSettling(on Setting) *Settling {
	return &Settling{on: on, forgottenUse: func() time.Time {
		network := on.Stage.Cluster.LAN()
		if network == nil {
			return time.Time{}
		}
		return lan.ForgottenUse(network)
	}}
}

// NoteHealed says that the faults of this round have just ended.
func (s *Settling) NoteHealed() { s.healedAt = time.Now() }

// BeginRound says that further faults follow.
func (s *Settling) BeginRound() {
	began := time.Now()
	s.earlier = s.settles()
	s.roundBegan = began
}

// settles returns when the time to notice a forgotten connection ends. That time begins with the connection's first use, or with the end of
// the faults of that round.
func (s *Settling) settles() time.Time {
	since := s.forgottenUse()
	if !since.After(s.roundBegan) {
		return s.earlier
	}
	if since.Before(s.healedAt) {
		since = s.healedAt
	}
	return since.Add(s.on.recovery())
}

// wasSettling reports whether the system still had that time at some moment.
func (s *Settling) wasSettling(when time.Time) bool { return when.Before(s.settles()) }

// Await gives the system its time to notice a forgotten connection, if the last checks cannot be repeated during that time.
func (s *Settling) Await(ctx context.Context) error {
	if !s.on.Stage.System.Tests.Destructive {
		return nil
	}
	var err error
	for err == nil && s.wasSettling(time.Now()) { // meanwhile, data may begin to vanish on another connection
		left := time.Until(s.settles())
		endWait := s.on.Doing.Wait("the system to notice a forgotten connection", left)
		err = sleep.For(ctx, left)
		endWait()
	}
	return err
}
