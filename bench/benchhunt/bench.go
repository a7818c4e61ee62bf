package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"time"
)

// bench measures the cells that have no result yet.
type bench struct {
	done  *results
	limit time.Duration // 0: that of each cell
	hunt  func(context.Context, cell) (result, error)
	log   io.Writer

	unfinished int // cells whose hunt ended with an error
}

func (b *bench) measureAll(ctx context.Context, cells []cell) error {
	for _, c := range cells {
		r, err := b.measure(ctx, c)
		if err == nil && c.repaired != nil && r.found() {
			limit := max(repairedLimit, time.Duration(math.Ceil(r.seconds()))*time.Second)
			_, err = b.measure(ctx, cell{target: *c.repaired, row: rowRepaired, seed: c.seed, limit: limit, flags: untilFirstFailure()})
		}
		if err != nil {
			return err
		}
	}
	if b.unfinished > 0 {
		return fmt.Errorf("%d of the hunts did not finish: the same command runs them again", b.unfinished)
	}
	return nil
}

// measure returns the result of a cell, which is empty if the cell could not be measured. An error ends the benchmark.
func (b *bench) measure(ctx context.Context, c cell) (result, error) {
	if b.limit > 0 {
		c.limit = min(c.limit, b.limit)
	}
	if i := indexOf(b.done.all, c.row, c.name, c.seed); i >= 0 {
		// Several bugs share a fixed release. Its hunt is repeated only for a bug that took longer.
		if r := b.done.all[i]; c.row != rowRepaired || r.found() || r.Limit >= c.limit.Seconds() {
			return r, nil
		}
	}
	r, err := b.hunt(ctx, c)
	switch {
	case ctx.Err() != nil:
		return result{}, fmt.Errorf("interrupted in %s: the same command continues with it", c)
	case errors.As(err, new(missingError)):
		fmt.Fprintf(b.log, "%s: skipped: %v\n", c, err)
		return result{}, nil
	case err != nil:
		fmt.Fprintf(b.log, "%s: not finished: %v\n", c, err)
		b.unfinished++
		return result{}, nil
	}
	r.Row, r.Name, r.Seed, r.Limit = c.row, c.name, c.seed, c.limit.Seconds()
	fmt.Fprintf(b.log, "%s: %s; %d runs, %d unknown; %s\n", c, r.timeText(), r.Runs, r.Unknown, r.failuresText())
	return r, b.done.add(r)
}
