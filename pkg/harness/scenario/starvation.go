package scenario

import (
	"fmt"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/observe"
)

// starvationTick is the time between two measurements.
const starvationTick = 10 * time.Millisecond

// measureStarvation starts measuring how long this process waits for a processor. It sums the waits over a sliding window whose length is
// "period". Calling stop ends the measurement and returns the highest sum. The nodes share this machine, so if that sum is high, they
// probably had to wait too, and a late node does not prove a bug.
func measureStarvation(period time.Duration) (stop func() time.Duration) {
	quit, result := make(chan struct{}), make(chan time.Duration)
	go func() {
		ticker := time.NewTicker(starvationTick)
		defer ticker.Stop()
		w := waits{period: period}
		for last := time.Now(); ; {
			select {
			case <-ticker.C:
				now := time.Now()
				w.add(now, now.Sub(last)-starvationTick)
				last = now
			case <-quit:
				result <- w.most
				return
			}
		}
	}()
	return func() time.Duration {
		close(quit)
		return <-result
	}
}

// waits sums the time spent waiting for a CPU over a sliding window. The sum matters, not the longest wait: a node is scheduled many
// times while it handles one request, so many short waits delay it as much as one long wait.
type waits struct {
	period time.Duration
	recent []wait // waits that ended within the last period
	sum    time.Duration
	most   time.Duration // highest sum so far
}

type wait struct {
	end  time.Time
	took time.Duration
}

func (w *waits) add(end time.Time, took time.Duration) {
	if took <= 0 {
		return
	}
	w.recent = append(w.recent, wait{end, took})
	w.sum += took
	for end.Sub(w.recent[0].end) >= w.period {
		w.sum -= w.recent[0].took
		w.recent = w.recent[1:]
	}
	w.most = max(w.most, w.sum)
}

// pauses reports whether the scenario itself pauses processes.
func (s *Scenario) pauses() bool {
	return slices.ContainsFunc(s.Timeline, func(st Step) bool {
		_, ok := st.action.(*pause)
		return ok
	})
}

// slowestScrape returns the longest time that a process took to answer with its metrics. A slow answer suggests that the process was
// waiting for a processor.
func slowestScrape(samples map[string][]observe.Sample) time.Duration {
	var slowest time.Duration
	for _, process := range samples {
		for _, sample := range process {
			if sample.Err == "" {
				slowest = max(slowest, sample.ScrapeDuration)
			}
		}
	}
	return slowest
}

// leastStarvation is the shortest wait for a processor that counts as starvation. It is longer than the Go runtime's own pauses.
const leastStarvation = 50 * time.Millisecond

func (r *run) electionTimeout() time.Duration {
	return r.flag("election-timeout", defaultElectionTimeout)
}

// starved reports whether a process waited for a processor for half of an election timeout or longer.
func (r *run) starved() bool {
	return r.starvedFor >= max(leastStarvation, r.electionTimeout()/2)
}

// excuse changes the verdict of timing failures to unknown if a process was starved.
func (r *run) excuse(findings []check.Finding) {
	if !r.starved() {
		return
	}
	for i := range findings {
		f := &findings[i]
		if x := r.s.ExpectFail; x != nil && x.Saying != "" && x.matches(*f) {
			continue // the scenario causes this failure on purpose, however fast the machine is
		}
		if f.Verdict == check.Fail && (f.Check == "commit-progress" || f.Check == "elections" || r.late[f.Check]) {
			f.Verdict, f.Summary = check.Unknown, r.excused(f.Summary)
		}
	}
}

// excused returns the summary with a note that the machine was too busy for a verdict.
func (r *run) excused(summary string) string {
	return fmt.Sprintf("%s; but a process waited %v for a processor: this machine is too busy to judge that", summary, r.starvedFor.Round(time.Millisecond))
}
