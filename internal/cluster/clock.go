package cluster

import (
	"errors"
	"fmt"
	"time"

	"whitewater/internal/cluster/faketime"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// nodeClock is a [clock.Clock] or, on a machine that allows none, a [faketime.Clock].
type nodeClock interface {
	Variables() []string
	Jump(by time.Duration) error
	SetRate(rate float64) error
	Reboot() error
	Reads() clock.Reads
	Close() error
}

// OwnClocksError returns why this machine cannot give every program a clock of its own; nil if it can. Without that there is no drift, and
// jumps need libfaketime or a build with planted bugs.
func OwnClocksError() error { return clock.Unavailable() }

// ClockError returns why the wall clock of a system's nodes cannot be moved; nil if it can.
func ClockError(s *system.System) error {
	why := OwnClocksError()
	if why == nil || s.Mutant != nil { // a build with planted bugs reads libfaketime's file by itself
		return nil
	}
	seen := map[string]bool{}
	for i := range max(1, s.Nodes) {
		role, own := s.Roles.Of(i), s.Of(i)
		if seen[role.Name] || !role.IsExposed() {
			continue
		}
		if seen[role.Name] = true; own.HasImage() {
			return why
		}
		path, err := Program(own, own.Command[0], "")
		if err == nil {
			err = faketime.Examine(path)
		}
		if err != nil {
			return fmt.Errorf("%w; and %w", why, err)
		}
	}
	return nil
}

// giveClock prepares the clock for a start of a node, and returns the variables that its command needs.
func (s *starter) giveClock(n *Node, spec system.Node) ([]string, error) {
	if !s.opts.Clocks {
		return nil, nil
	}
	p := &n.proofs
	if p.clock == nil {
		c, err := s.newClock(n, spec)
		if err != nil {
			return nil, fmt.Errorf("give %s a clock: %w", n.ID, err)
		}
		p.clock = c
		if p.firstJump != 0 {
			s.shareClock(n)
			if err := c.Jump(p.firstJump); err != nil {
				return nil, fmt.Errorf("move the clock of %s: %w", n.ID, err)
			}
		}
	}
	if s.skipper != nil {
		if err := s.network.lan.Hurry(n.ID); err != nil {
			return nil, fmt.Errorf("prepare the network of %s for skips: %w", n.ID, err)
		}
		if s.skipper.Offset() > 0 {
			s.shareClock(n)
		}
	}
	p.look()
	if p.rebooted {
		p.rebooted = false
		return p.clock.Variables(), p.clock.Reboot()
	}
	return p.clock.Variables(), nil
}

// clockFile is in the folder of a node. All its programs map it.
const clockFile = "clock"

func (s *starter) newClock(n *Node, spec system.Node) (nodeClock, error) {
	path := n.host.Files().Path(clockFile)
	if OwnClocksError() != nil {
		return faketime.New(path)
	}
	if err := errors.Join(n.host.Files().Make("."), s.giveTracer(n)); err != nil {
		return nil, err
	}
	if s.skipper != nil {
		return clock.Join(s.skipper, n.ID, n.tracer, clock.Config{File: path})
	}
	return clock.New(n.tracer, clock.Config{File: path, Drift: s.opts.Drift, TrueStamps: datesEvents(spec)})
}

// datesEvents reports whether a node writes logs whose monotonic times are compared with those of the harness.
func datesEvents(spec system.Node) bool { return spec.Events+spec.Applied+spec.Messages != "" }

// MoveClocks moves the wall clocks of nodes forward, or back if the duration is negative. The cluster must have been started with
// Options.Clocks. A node that has never run gets the moved clock at its first start.
func (c *Cluster) MoveClocks(ids []string, by time.Duration) error {
	nodes, err := c.find(ids)
	if err != nil {
		return err
	}
	var started []string
	for _, n := range nodes {
		if c.opts.Clocks && n.proofs.clock == nil {
			n.proofs.firstJump += by
		} else {
			started = append(started, n.ID)
		}
	}
	return c.changeClocks(started, func(p *proofs) error {
		p.made.Clock = record.Monotonic()
		return p.clock.Jump(by)
	})
}

// SetClockRate sets how many seconds pass on a node in one true second. The cluster must have been started with Options.Drift.
func (c *Cluster) SetClockRate(id string, rate float64) error {
	return c.changeClocks([]string{id}, func(p *proofs) error {
		p.made.Drift = record.Monotonic()
		if err := p.clock.SetRate(rate); err != nil {
			return err
		}
		if nodes, err := c.withDisks([]string{id}); err == nil {
			nodes[0].disk.SetClockRate(rate)
		}
		return nil
	})
}

func (c *Cluster) changeClocks(ids []string, change func(*proofs) error) error {
	nodes, err := c.find(ids)
	if err != nil {
		return err
	}
	for _, n := range nodes {
		n.proofs.look()
		err, made := errors.New("it has never run with Options.Clocks"), n.proofs.made
		if n.proofs.clock != nil {
			c.starter.shareClock(n)
			err = change(&n.proofs)
		}
		if err != nil {
			n.proofs.made = made
			return fmt.Errorf("move the clock of %s: %w", n.ID, err)
		}
	}
	return nil
}

// shareClock gives the clock of a node to its health checks and other calls. They save the cost of that until the clock is first moved.
func (s *starter) shareClock(n *Node) {
	if _, traced := n.proofs.clock.(*clock.Clock); traced {
		n.host.ShareClock(n.tracer)
	} else if n.spec.Ready.Run != nil {
		s.differ(record.Difference{Node: n.ID, What: "the health check keeps real time, because this host allows no tracer", Slight: true})
	}
}
