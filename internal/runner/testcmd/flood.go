package testcmd

import (
	"context"
	"errors"

	"whitewater/internal/runfolder"
)

// floodSize is more than the usual pool has connections.
const floodSize = 32

// Flood starts many parallel drivers at once, so that the system's pools fill up. It must be called after Begin, from its goroutine.
func (c *Composer) Flood() error { return c.flood() }

func (c *Composer) startFlood(ctx context.Context) error {
	drivers := ofKind(c.o.Commands, runfolder.ParallelDriver)
	if len(drivers) == 0 {
		return errors.New("a flood needs a parallel_driver_ command, and this run has none: add one, in a template without a singleton_driver_")
	}
	for i := range floodSize {
		c.flooded++
		lane := c.o.Parallel + c.flooded
		c.lanes.Go(func() { c.runInTurn(ctx, drivers[i%len(drivers)], lane) })
	}
	return nil
}
