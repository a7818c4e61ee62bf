package main

import (
	"context"
	"fmt"
	"time"
)

const (
	longClients = 256                   // of the long measurements
	longer      = 3                     // multiplies a load's duration, because with many keys garbage collections are rare and long
	pollPause   = 10 * time.Millisecond // between two looks at a follower that catches up
)

// measureLong runs the measurements that need many writes first. Each measurement has a new cluster.
func measureLong(ctx context.Context, s system, o options, all *results) error {
	if err := measureReturn(ctx, s, o.missed, all); err != nil {
		return err
	}
	return measureKeys(ctx, s, o, all)
}

// measureReturn kills a follower, and measures how long it needs from its restart until it has applied the writes that it missed.
func measureReturn(ctx context.Context, s system, missed int, all *results) (err error) {
	c, err := s.start(ctx)
	if err != nil {
		return err
	}
	defer func() { err = c.stop(err) }()
	leader, err := c.awaitLeader(ctx)
	if err != nil {
		return err
	}
	follower := (leader + 1) % nodes
	c.kill(follower)
	t, err := c.connect(longClients) // now, so that no client is connected to the follower
	if err != nil {
		return err
	}
	defer t.close()
	writes, err := t.work(ctx, Load{Clients: longClients, Count: missed})
	if err != nil {
		return fmt.Errorf("writes without node %d: %w", follower, err)
	}
	target, err := c.service.status(ctx, c.service.addresses[leader])
	if err != nil {
		return err
	}
	began := time.Now()
	if err := c.launch(follower); err != nil {
		return err
	}
	err = untilDone(ctx, func(ctx context.Context) error {
		node, err := c.service.status(ctx, c.service.addresses[follower])
		if err == nil && node.Applied < target.Committed {
			err = fmt.Errorf("it has applied entry %d of %d", node.Applied, target.Committed)
		}
		if err != nil {
			time.Sleep(pollPause) // the nodes need the processors
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("return of node %d: %w", follower, err)
	}
	all.add(fmt.Sprintf("return of a follower after %d writes, ms", writes.Count), s.name, milliseconds(time.Since(began)))
	return nil
}

// measureKeys measures writes to a store that has more and more keys.
func measureKeys(ctx context.Context, s system, o options, all *results) (err error) {
	c, err := s.start(ctx)
	if err != nil {
		return err
	}
	defer func() { err = c.stop(err) }()
	if _, err := c.awaitLeader(ctx); err != nil {
		return err
	}
	t, err := c.connect(longClients)
	if err != nil {
		return err
	}
	defer t.close()
	var rates []float64
	for _, keys := range o.keys {
		if err := fill(ctx, t, keys); err != nil {
			return fmt.Errorf("write %d keys: %w", keys, err)
		}
		m, err := measureLoad(ctx, s, c, t, Load{Clients: longClients, Keys: keys, Duration: longer * o.duration}, all)
		if err != nil {
			return err
		}
		rates = append(rates, m.PerSecond)
	}
	last := len(rates) - 1
	all.add(keysRatio(o.keys[last], o.keys[0]), s.name, rates[last]/rates[0])
	return measureMemory(ctx, s, c, fmt.Sprintf("with %d keys", o.keys[last]), all)
}

// keysRatio returns the subject that compares the writes at two sizes of the state.
func keysRatio(many, few int) string {
	return fmt.Sprintf("writes with %d keys, of those with %d", many, few)
}

// filler is a target that can write many keys in one request.
type filler interface {
	fill(ctx context.Context, keys int) error
}

// fill writes every key once.
func fill(ctx context.Context, t target, keys int) error {
	if t, ok := t.(filler); ok {
		return t.fill(ctx, keys)
	}
	_, err := t.work(ctx, Load{Clients: longClients, Keys: keys, Count: keys})
	return err
}
