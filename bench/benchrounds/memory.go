package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/prometheus/procfs"
)

const roundsScenario = `name: rounds
needs: tests
best_effort: true
timeline:
  - repeat:
      times: %d
      steps:
        - await: {ops: 20}
        - request: {then: lose-reply}
        - checkpoint: true
`

func (o options) measureMemory(ctx context.Context, c command) ([]figure, error) {
	var figures []figure
	for _, rounds := range []int{o.rounds, 10 * o.rounds} {
		if err := os.WriteFile(c.path("rounds.yaml"), fmt.Appendf(nil, roundsScenario, rounds), 0o644); err != nil {
			return nil, err
		}
		var peak uint64
		e, err := c.run(ctx, []string{c.path("rounds.yaml"), "--out=" + c.path("runs")}, func(time.Duration) bool {
			peak = max(peak, memoryOf(c.harness))
			return true
		})
		if err != nil {
			return nil, err
		}
		figures = append(figures, figure{fmt.Sprintf("the harness's memory in %d rounds", rounds), fmt.Sprintf("%d MiB; %s", peak>>20, verdictAfter(e))})
	}
	return figures, nil
}

// memoryOf sums the peaks of all processes that run a program. The harness starts itself again for each run and for its helpers.
func memoryOf(program string) (bytes uint64) {
	file, _ := os.Stat(program) // it runs
	all, _ := procfs.AllProcs()
	for _, p := range all {
		running, err := os.Stat(fmt.Sprintf("/proc/%d/exe", p.PID))
		if err != nil || !os.SameFile(file, running) {
			continue
		}
		status, _ := p.NewStatus() // zero if it has ended
		bytes += status.VmHWM
	}
	return bytes
}
