package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/leakcheck"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// SkipError returns why time cannot be skipped for a system; nil if it can.
func SkipError(s *system.System) error {
	switch {
	case s.Has(system.Applied):
		return errors.New("its logs of events are judged by real time")
	case !s.Machines:
		return errors.New("only on machines can the harness see the packets in flight: add --machines on")
	}
	return OwnClocksError()
}

// prepareSkips must be called before any node starts.
func (s *starter) prepareSkips() (err error) {
	if !s.opts.Skips {
		return nil
	}
	if !s.opts.Machines || SkipError(s.opts.System) != nil { // Skip says why
		return nil
	}
	s.network.lan.TrackFlights()
	s.skipper, err = skip.New(surroundings{s.network.lan, s})
	return err
}

// Skip lets a time pass for all nodes and the host of the clients, and skips the idle part of it. Of "how", it uses Stride and For. It
// returns how much was skipped. If it has given up, the difference says why.
func (c *Cluster) Skip(ctx context.Context, length time.Duration, how record.Skip) (skipped time.Duration, stuck *record.Difference) {
	s := &c.starter
	if s.skipper == nil {
		why := cmp.Or(SkipError(c.opts.System), errors.New("the nodes run with real time"))
		return 0, &record.Difference{Node: c.nodes[0].ID, What: fmt.Sprintf("%v could not be skipped: %v", length, why)}
	}
	for _, n := range c.nodes {
		if n.proofs.clock != nil {
			s.shareClock(n)
		}
	}
	c.skipping.Store(true)
	defer c.poller.resume(ctx)
	before, patience := s.skipper.Offset(), skip.Patience
	if how.For == record.SkipForCheck { // it ends with the check
		patience = length
	}
	if err, ok := errors.AsType[*skip.StuckError](s.skipper.Skip(ctx, length, how.Stride, patience)); ok {
		stuck = &record.Difference{Node: err.Node, What: fmt.Sprintf("%s, so %v could not be skipped", err.Why, length)}
	}
	return s.skipper.Offset() - before, stuck
}

// IsSkipping reports whether Skip is running. Nothing but the programs of the run may call a node then. Any goroutine may ask.
func (c *Cluster) IsSkipping() bool { return c.skipping.Load() }

// surroundings is the harness, as far as the programs can wait for it.
type surroundings struct {
	*lan.LAN
	starter *starter
}

func (w surroundings) Busy() (idle time.Duration, _ skip.Obstacle) {
	roster, idle := w.starter.roster, 2*system.MostLongestTimeout
	for _, n := range roster.withSides(roster.nodes) {
		roster.mu.Lock()
		disk := n.disk
		roster.mu.Unlock()
		if disk == nil {
			continue
		}
		if idle = min(idle, disk.IdleFor()); idle == 0 {
			return 0, skip.Obstacle{Node: n.ID, What: "a call waited for the disk"}
		}
	}
	return idle, w.otherWork()
}

func (w surroundings) otherWork() skip.Obstacle {
	s := w.starter
	var paused []string
	for _, n := range s.roster.withSides(s.roster.nodes) {
		s.roster.mu.Lock()
		state, process := n.state, n.process
		s.roster.mu.Unlock()
		switch {
		case state == Paused:
			paused = append(paused, w.Stack(n.ID))
		case state == Running && !process.HasExited() && !s.skipper.Runs(process.Pid()):
			return skip.Obstacle{Node: n.ID, What: "the service kept restarting"}
		}
	}
	if node := w.InFlight(paused); node != "" {
		return skip.Obstacle{Node: node, What: "packets were in flight"}
	}
	if names := s.network.names; names != nil && names.IsBusy() {
		return skip.Obstacle{Node: "some node", What: "names were being looked up"}
	}
	if s.launcher.HasUnreadOutput() {
		return skip.Obstacle{Node: "some node", What: "a program kept printing"}
	}
	return skip.Obstacle{}
}

// skippingHost is the host of the clients in a run that can skip time.
type skippingHost struct {
	host.Host
	tracer *tracer.Tracer
	clock  *clock.Clock
}

// shareSkips gives the offset of the nodes to the programs of the clients' host. It closes that host after an error.
func (s *starter) shareSkips(plain host.Host) (host.Host, error) {
	t, err := s.newTracer(network.Clients)
	if err != nil {
		return nil, errors.Join(err, plain.Close())
	}
	h := &skippingHost{Host: plain, tracer: t}
	if err = errors.Join(plain.Files().Make("."), s.network.lan.Hurry(network.Clients)); err == nil {
		h.clock, err = clock.Join(s.skipper, network.Clients, t, clock.Config{File: plain.Files().Path(clockFile)})
	}
	if err != nil {
		return nil, errors.Join(err, t.Close(), plain.Close())
	}
	return h, nil
}

func (h *skippingHost) Start(c host.Command) (host.Process, error) {
	c.Tracer, c.Env = h.tracer, leakcheck.Off(c.Env)
	return h.Host.Start(c)
}

func (h *skippingHost) Close() error {
	_ = h.tracer.Close() // an early end has been reported as a difference
	return errors.Join(h.clock.Close(), h.Host.Close())
}
