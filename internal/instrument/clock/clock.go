package clock

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
)

// ToolName is the name under which tracers must have the tool.
const ToolName = "clock"

// The limits of a rate.
const (
	MinRate = 0.1
	MaxRate = 10.0
)

// Config describes a clock.
type Config struct {
	File  string // is created; all processes must see it under this absolute path
	Drift bool   // allows SetRate. Each wait with a time limit then stops at the tracer
	// TrueStamps keeps the true time for the system call clock_gettime(CLOCK_MONOTONIC), by which a program dates events for the harness.
	TrueStamps bool
	Seat       skip.Seat // set by [Join]
}

// Reads says which clocks were read.
type Reads struct{ Wall, Any bool }

// request is a message to the tool. It has at most one of its fields; without any, it asks for Reads.
type request struct {
	Start    *Config
	Jump     time.Duration
	Rate     float64
	Reboot   bool
	Skipping *bool
}

// Clock is the clock of all programs that one tracer starts. It ends with the tracer.
type Clock struct {
	tracer *tracer.Tracer
	file   string
}

// New returns a clock with the true time, for the programs that the tracer starts from now on.
func New(t *tracer.Tracer, config Config) (*Clock, error) {
	c := &Clock{t, config.File}
	return c, c.change(request{Start: &config})
}

// Join is like New, for a clock that also skips time.
func Join(s *skip.Skipper, node string, t *tracer.Tracer, config Config) (c *Clock, err error) {
	err = s.Join(node, func(seat skip.Seat) (skip.Clock, error) {
		config.Seat, config.Drift = seat, true
		c, err = New(t, config)
		return c, err
	})
	return c, err
}

// File implements [skip.Clock].
func (c *Clock) File() string { return c.file }

// SetSkipping implements [skip.Clock].
func (c *Clock) SetSkipping(active bool) error { return c.change(request{Skipping: &active}) }

// change also fails if a program does not follow the clock, because the processes of a node would then disagree.
func (c *Clock) change(r request) error {
	if err := c.tracer.Refused(); err != nil {
		return err
	}
	return c.tracer.Ask(ToolName, r, nil)
}

// Jump moves the wall clock forward, or back if the duration is negative. The monotonic clock does not change.
func (c *Clock) Jump(by time.Duration) error { return c.change(request{Jump: by}) }

// SetRate sets how many seconds pass on all the node's clocks in one true second.
func (c *Clock) SetRate(rate float64) error {
	if MinRate <= rate && rate <= MaxRate {
		return c.change(request{Rate: rate})
	}
	return fmt.Errorf("the rate %v is not between %v and %v", rate, MinRate, MaxRate)
}

// Reboot makes the clocks that count from the boot forget their drift so far. No process may be running.
func (c *Clock) Reboot() error { return c.tracer.Ask(ToolName, request{Reboot: true}, nil) }

// Reads reports what processes have read after the last change, and since the last call.
func (c *Clock) Reads() (r Reads) {
	_ = c.tracer.Ask(ToolName, request{}, &r) // without a tracer, no process is left
	return r
}

// Variables returns nothing: the clock does not depend on the environment.
func (*Clock) Variables() []string { return nil }

// Close removes the file.
func (c *Clock) Close() error { return os.RemoveAll(c.file) }

// Unavailable returns why programs cannot have a Clock on this machine; nil if they can. The first call tries it.
func Unavailable() error { return probed() }

var probed = sync.OnceValue(func() (err error) {
	t, err := tracer.New()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, t.Close()) }()
	dir, err := os.MkdirTemp("", "whitewater-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	c, err := New(t, Config{File: filepath.Join(dir, "clock")})
	if err != nil {
		return err
	}
	cmd := exec.Command("/bin/sh", "-c", ":")
	if err := t.Start(cmd, cmd.Start); err != nil {
		return err
	}
	return errors.Join(cmd.Wait(), c.Jump(time.Second))
})
