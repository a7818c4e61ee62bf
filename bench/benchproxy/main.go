package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/pflag"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == copyRole {
		exit(runCopy(os.Args[2:]))
	}
	rounds := pflag.Int("rounds", 15, "rounds in which every proxy takes its turns")
	path := pflag.String("chaosproxy", "bin/chaosproxy", "the proxy to measure")
	pflag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	var l lab
	err := l.start(ctx, *path)
	if err == nil {
		err = l.bench(ctx, *rounds)
	}
	stop() // ends the proxies
	for _, cmd := range l.running {
		_ = cmd.Wait()
	}
	exit(err)
}

func exit(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "benchproxy:", err)
		os.Exit(1)
	}
	os.Exit(0)
}

// bench measures everything and prints the result.
func (l *lab) bench(ctx context.Context, rounds int) error {
	started := time.Now()
	r := make(results)
	for _, name := range []string{plainCopy, toxiproxy, chaosproxy} { // first, while the processes are new
		if err := r.add(l.targets[name], (*target).idleMemory); err != nil {
			return err
		}
	}
	for round := range rounds {
		fmt.Fprintf(os.Stderr, "\rround %d of %d, %s", round+1, rounds, time.Since(started).Round(time.Second))
		for _, m := range measures() {
			if err := l.measure(ctx, m, round, r); err != nil {
				return err
			}
		}
	}
	fmt.Fprintln(os.Stderr)
	fmt.Print(report(r, rounds, time.Since(started)))
	return nil
}

// measure takes the turns of one round. Another target begins each time.
func (l *lab) measure(ctx context.Context, m measure, round int, r results) error {
	for turn := range m.turns {
		for i := range m.targets {
			name := m.targets[(i+turn+round)%len(m.targets)]
			if err := r.add(l.targets[name], m.take); err != nil {
				return err
			}
			if ctx.Err() != nil {
				return ctx.Err()
			}
		}
	}
	return nil
}
