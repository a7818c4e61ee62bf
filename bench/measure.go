package main

import (
	"context"
	"fmt"
	"syscall"
	"time"
)

// measure runs one system once. Each fault gets a new cluster, because the old one has lost a member.
func measure(ctx context.Context, s system, o options, all *results) error {
	if err := measureCluster(ctx, s, o, syscall.SIGKILL, afterKill, all); err != nil {
		return err
	}
	o.widths = nil // the first cluster has measured them already
	return measureCluster(ctx, s, o, syscall.SIGSTOP, afterFreeze, all)
}

// measureCluster starts a cluster and measures it under load. Then it sends the signal fault to the leader, and times the next write.
func measureCluster(ctx context.Context, s system, o options, fault syscall.Signal, subject string, all *results) (err error) {
	began := time.Now()
	c, err := s.start(ctx)
	if err != nil {
		return err
	}
	defer func() { err = c.stop(err) }()
	one, err := c.connect(1)
	if err != nil {
		return err
	}
	defer one.close()
	write := func(ctx context.Context) error { _, err := one.work(ctx, Load{Clients: 1}); return err }
	if err := untilDone(ctx, write); err != nil {
		return fmt.Errorf("first write: %w", err)
	}
	all.add(firstWrite, s.name, milliseconds(time.Since(began)))
	for _, width := range o.widths {
		if err := measureWidth(ctx, s, c, width, o.duration, all); err != nil {
			return err
		}
	}
	if c.service != nil && len(o.widths) > 0 {
		if err := measureMemory(ctx, s, c, "after the load", all); err != nil {
			return err
		}
	}
	leader, err := c.awaitLeader(ctx)
	if err != nil {
		return err
	}
	began = time.Now()
	if err := c.processes[leader].Process.Signal(fault); err != nil {
		return fmt.Errorf("node %d: %w", leader, err)
	}
	if err := untilDone(ctx, write); err != nil {
		return fmt.Errorf("%s: %w", subject, err)
	}
	all.add(subject, s.name, milliseconds(time.Since(began)))
	return nil
}

// measureWidth measures writes and reads with one number of clients.
func measureWidth(ctx context.Context, s system, c *cluster, width int, duration time.Duration, all *results) error {
	t, err := c.connect(width)
	if err != nil {
		return err
	}
	defer t.close()
	if _, err := t.work(ctx, Load{Clients: width, Count: 2 * width}); err != nil { // so that dials are not measured
		return fmt.Errorf("warm up %d clients: %w", width, err)
	}
	for _, reads := range []bool{false, true} {
		if _, err := measureLoad(ctx, s, c, t, Load{Reads: reads, Clients: width, Duration: duration}, all); err != nil {
			return err
		}
	}
	return nil
}

func measureLoad(ctx context.Context, s system, c *cluster, t target, l Load, all *results) (Measured, error) {
	syncs, err := c.service.synced(ctx)
	if err != nil {
		return Measured{}, err
	}
	cpu := c.cpu()
	m, err := t.work(ctx, l)
	if err != nil {
		return m, fmt.Errorf("%v: %w", l, err)
	}
	cpu = c.cpu() - cpu
	all.add(fmt.Sprintf("%v: %s", l, perSecond), s.name, m.PerSecond)
	all.add(fmt.Sprintf("%v: p50, ms", l), s.name, milliseconds(m.P50))
	all.add(fmt.Sprintf("%v: p99, ms", l), s.name, milliseconds(m.P99))
	all.add(fmt.Sprintf("%v: CPU of all nodes, µs each", l), s.name, float64(cpu.Microseconds())/float64(m.Count))
	if c.service == nil || l.Reads {
		return m, nil
	}
	after, err := c.service.synced(ctx)
	all.add(fmt.Sprintf("%v: syncs of all nodes, each", l), s.name, float64(after-syncs)/float64(m.Count))
	return m, err
}

// measureMemory measures the resident memory of the nodes. The label when, such as "after the load", appears in the results.
func measureMemory(ctx context.Context, s system, c *cluster, when string, all *results) error {
	leader, err := c.awaitLeader(ctx)
	if err != nil {
		return err
	}
	total := 0.0
	for node := range nodes {
		memory, err := c.memory(node)
		if err != nil {
			return err
		}
		if total += memory; node == leader {
			all.add("memory of the leader "+when+", MB", s.name, memory)
		}
	}
	all.add("memory of all nodes "+when+", MB", s.name, total)
	return nil
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

const (
	attempt  = 200 * time.Millisecond // time-out of one attempt of untilDone; a request to a frozen leader takes this long
	patience = 30 * time.Second       // a cluster has failed if it does not answer within this time
)

// untilDone repeats do until it succeeds.
func untilDone(ctx context.Context, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		try, stop := context.WithTimeout(ctx, attempt)
		err := do(try)
		stop()
		if err == nil || ctx.Err() != nil {
			return err
		}
	}
}
