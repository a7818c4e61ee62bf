package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/pflag"
)

// options are the flags.
type options struct {
	rows, only                          []string
	seeds                               []uint
	limit, shrinkFor                    time.Duration
	out, harness, programs, oldPostgres string
	parallel                            uint
	table, skipRepaired                 bool
}

func main() {
	var o options
	pflag.StringSliceVar(&o.rows, "rows", rows(), "the rows to measure")
	pflag.StringSliceVar(&o.only, "only", nil, "measure only these bugs or systems, as the tables name them")
	pflag.UintSliceVar(&o.seeds, "seeds", []uint{1, 2, 3}, "the seeds of the hunts")
	pflag.DurationVar(&o.limit, "limit", 0, "search at most so long in each cell (default: the row's time)")
	pflag.DurationVar(&o.shrinkFor, "shrink-for", 5*time.Minute, "shrink at most so long, in the rows shrunk and current")
	pflag.StringVar(&o.out, "out", "runs/bench-hunt", "folder of the results")
	pflag.StringVar(&o.harness, "harness", "bin/harness", "the harness to measure")
	pflag.StringVar(&o.programs, "programs", "bin", "folder with the programs of make found-programs")
	pflag.StringVar(&o.oldPostgres, "old-postgres", "", "the bin folder of PostgreSQL 12.3")
	pflag.UintVar(&o.parallel, "parallel", 0, "runs at the same time in each hunt (default: the hunt's)")
	pflag.BoolVar(&o.skipRepaired, "skip-repaired", false, "do not hunt in the fixed releases of the row known")
	pflag.BoolVar(&o.table, "table", false, "measure nothing, and print the tables of what is measured")
	pflag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "benchhunt:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	if pflag.NArg() > 0 || len(o.seeds) == 0 || slices.Contains(o.seeds, 0) || o.limit < 0 {
		return fmt.Errorf("give only flags, with seeds from 1 and no negative limit, as in --rows planted,fixed --seeds 1,2 --limit 1m")
	}
	done, err := openResults(filepath.Join(o.out, "results.jsonl"))
	if err != nil {
		return err
	}
	if !o.table {
		var cells []cell
		if cells, err = chooseCells(o); err != nil {
			return err
		}
		b := bench{done: done, limit: o.limit, hunt: o.hunt, log: os.Stderr}
		err = b.measureAll(ctx, cells)
	}
	fmt.Print(tables(done.all))
	return err
}

// chooseCells returns the cells that the flags ask for, in the order in which they are measured.
func chooseCells(o options) (cells []cell, err error) {
	var names []string
	for _, row := range o.rows {
		all, err := cellsOf(row, o)
		if err != nil {
			return nil, err
		}
		for _, c := range all {
			if o.skipRepaired {
				c.repaired = nil
			}
			if !slices.Contains(names, c.name) {
				names = append(names, c.name)
			}
			if len(o.only) == 0 || slices.Contains(o.only, c.name) {
				cells = append(cells, c)
			}
		}
	}
	for _, name := range o.only {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("--only %s: these rows have only %s", name, strings.Join(names, ", "))
		}
	}
	return cells, nil
}
