package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/spf13/pflag"

	"whitewater/bench/tabulate"
)

// options are the flags.
type options struct {
	harnesses                       []string
	sound, broken, timeouts, memory string
	checklists                      []string
	length, limit                   time.Duration
	rounds                          int
	out                             string
}

// figure is one cell of the table.
type figure struct{ what, value string }

func main() {
	var o options
	pflag.StringSliceVar(&o.harnesses, "harness", []string{"bin/harness"}, "the harnesses to measure")
	pflag.StringArrayVar(&o.checklists, "checklist", nil, `a line such as '"$HARNESS" checklist compose.yaml --suite "pytest e2e"'; can be given several times`)
	pflag.StringVar(&o.sound, "sound", "", `a line such as '"$HARNESS" hunt compose.yaml --suite "pytest e2e"'`)
	pflag.StringVar(&o.broken, "broken", "", "likewise, for a system with a bug")
	pflag.StringVar(&o.timeouts, "timeouts", "", `a line such as '"$HARNESS" test queue.yaml kill.yaml --longest-timeout 4h'`)
	pflag.StringVar(&o.memory, "memory", "", `a line such as '"$HARNESS" test orders.yaml'`)
	pflag.DurationVar(&o.length, "for", 3*time.Minute, "the length of each search")
	pflag.DurationVar(&o.limit, "limit", 10*time.Minute, "interrupt a command after this time")
	pflag.IntVar(&o.rounds, "rounds", 3, "the rounds of the shorter run of --memory")
	pflag.StringVar(&o.out, "out", "runs/bench-rounds", "folder for the hunts and their output")
	pflag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "benchrounds:", err)
		os.Exit(1)
	}
}

func (o options) run(ctx context.Context) error {
	if o.sound+o.broken+o.timeouts+o.memory == "" && len(o.checklists) == 0 {
		return errors.New("give at least one of --checklist, --sound, --broken, --timeouts and --memory; --help has examples")
	}
	out, err := filepath.Abs(o.out)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	var columns [][]figure
	for _, harness := range o.harnesses {
		column, err := o.measure(ctx, harness, out)
		if err != nil {
			return err
		}
		columns = append(columns, column)
	}
	fmt.Print(table(o.harnesses, columns))
	return nil
}

func (o options) measure(ctx context.Context, harness, out string) (column []figure, err error) {
	harness, err = filepath.Abs(harness)
	if err != nil {
		return nil, err
	}
	type row struct {
		name, line string
		measure    func(context.Context, command) ([]figure, error)
	}
	var rows []row
	for _, line := range o.checklists {
		rows = append(rows, row{"checklist", line, measureChecklist})
	}
	rows = append(rows,
		row{"sound", o.sound, o.measureSound}, row{"broken", o.broken, o.measureBroken},
		row{"timeouts", o.timeouts, measureVerdict}, row{"memory", o.memory, o.measureMemory},
	)
	for _, row := range rows {
		if row.line == "" {
			continue
		}
		dir, err := os.MkdirTemp(out, row.name+"-")
		if err != nil {
			return nil, err
		}
		figures, err := row.measure(ctx, command{harness: harness, line: row.line, dir: dir, limit: o.limit})
		if err != nil {
			return nil, fmt.Errorf("%w: see %s", err, dir)
		}
		column = append(column, figures...)
	}
	return column, ctx.Err()
}

func table(harnesses []string, columns [][]figure) string {
	text := tabulate.Head(append([]string{"what"}, harnesses...)...)
	for i, first := range columns[0] {
		row := []string{first.what}
		for _, column := range columns {
			row = append(row, column[i].value)
		}
		text += tabulate.Row(row...)
	}
	return text
}
