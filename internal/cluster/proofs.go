package cluster

import (
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/clock"
	"whitewater/pkg/harness/record"
)

// Seen says which changes from outside a node has met. Times are CLOCK_MONOTONIC nanoseconds; 0: none.
type Seen struct {
	Clock  int64 // the last move of its wall clock after which it has read that clock
	Drift  int64 // the last change of its clocks' rate after which it has read one of them
	Damage int64 // the last damage after which it has opened the damaged file

	DiskError int64 // when the current fault of its disk first lost or rejected an operation
}

// proofs watches whether a node meets such changes. Only the goroutine that changes nodes uses it.
type proofs struct {
	clock      nodeClock     // nil until the node has started with Options.Clocks
	firstJump  time.Duration // how far the clock was moved before the node had one
	rebooted   bool          // its machine was turned off, and the clock does not know yet
	damage     *host.Watch
	made, seen Seen
}

func (p *proofs) clockReads() clock.Reads {
	if p.clock == nil {
		return clock.Reads{}
	}
	return p.clock.Reads()
}

func (p *proofs) look() Seen {
	reads := p.clockReads()
	if reads.Any {
		p.seen.Drift = p.made.Drift
	}
	if reads.Wall {
		p.seen.Clock = p.made.Clock
	}
	if p.damage.Used() {
		p.seen.Damage = p.made.Damage
	}
	return p.seen
}

// close ends the watches. Later looks return what was seen until now: the descriptors may then belong to another run.
func (p *proofs) close() error {
	p.look()
	err := p.damage.Close()
	if p.clock != nil {
		err = errors.Join(err, p.clock.Close())
	}
	p.clock, p.damage = nil, nil
	return err
}

// SeenBy returns what a node has met. Like the methods that change nodes, it must be called from one goroutine at a time.
func (c *Cluster) SeenBy(id string) Seen {
	nodes, err := c.find([]string{id})
	if err != nil {
		return Seen{}
	}
	seen := nodes[0].proofs.look()
	if disk := nodes[0].disk; disk != nil && !disk.FirstHarm().IsZero() {
		seen.DiskError = record.MonotonicAt(disk.FirstHarm())
	}
	return seen
}

// DataDir returns the folder in which a node keeps its data.
func (c *Cluster) DataDir(id string) (string, error) {
	nodes, err := c.find([]string{id})
	if err != nil {
		return "", err
	}
	return nodes[0].DataDir(), nil
}

// Damage lets harm change the data directory of a node that is down. harm returns the file that it has changed, relative to dir.
func (c *Cluster) Damage(id string, harm func(dir string) (file string, err error)) error {
	nodes, err := c.find([]string{id})
	if err != nil {
		return err
	}
	n := nodes[0]
	if state := c.State(id); state != Down {
		return fmt.Errorf("it is %s: kill it first", state)
	}
	n.proofs.look()
	file, err := harm(n.DataDir())
	if err != nil {
		return err
	}
	if n.disk != nil {
		if err := n.disk.Forget(); err != nil { // a later power loss must not undo the damage
			return err
		}
	}
	closeErr := n.proofs.damage.Close()
	n.proofs.made.Damage = record.Monotonic()
	n.proofs.damage, err = host.WatchOpens(filepath.Join(n.DataDir(), file))
	return errors.Join(err, closeErr)
}
