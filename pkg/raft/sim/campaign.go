package sim

import (
	"fmt"
	"runtime"
	"sync"
	"time"

	"whitewater/internal/base/plural"
)

// Campaign runs the plans of many seeds on all processors.
type Campaign struct {
	Options Options // Trace is called by several goroutines at once
	First   uint64  // the first seed
	Seeds   uint64
	Twice   bool              // each seed runs twice, and its digests must agree
	Draw    func(uint64) Plan // returns a seed's plan; nil: the package's function Draw
	// Each is called with every report, one at a time. If it returns false, no more seeds start, and the running ones finish. nil: all
	// seeds run.
	Each func(Report) bool
}

// Totals are the sums of a campaign.
type Totals struct {
	Seeds     int
	Events    int
	Simulated time.Duration // virtual time of all runs
	Took      time.Duration // wall-clock time
	Counts    map[string]int
	Failures  []Report
	Undecided []uint64 // seeds whose history could not be judged in time
}

// Run runs the campaign. Which seeds fail does not depend on the machine, but the order of Failures does.
func (c Campaign) Run() Totals {
	if c.Draw == nil {
		c.Draw = Draw
	}
	began := time.Now()
	totals := Totals{Counts: map[string]int{}}
	var mu sync.Mutex // guards next, end, totals
	next, end := c.First, c.First+c.Seeds
	take := func() (seed uint64, ok bool) {
		mu.Lock()
		defer mu.Unlock()
		next++
		return next - 1, next-1 < end
	}
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for seed, ok := take(); ok; seed, ok = take() {
				report := c.one(seed)
				mu.Lock()
				totals.add(report)
				if c.Each != nil && !c.Each(report) {
					end = min(end, seed)
				}
				mu.Unlock()
			}
		})
	}
	workers.Wait()
	totals.Took = time.Since(began)
	return totals
}

func (c Campaign) one(seed uint64) Report {
	plan := c.Draw(seed)
	report := Run(c.Options, plan)
	if c.Twice && report.Failure == nil {
		if again := Run(c.Options, plan); again.Digest != report.Digest {
			report.Failure = &Failure{Check: Deterministic, Message: fmt.Sprintf("two runs have digests %x and %x", report.Digest, again.Digest)}
		}
	}
	return report
}

func (t *Totals) add(r Report) {
	t.Seeds++
	t.Events += r.Events
	t.Simulated += r.Simulated
	for name, count := range r.Counts {
		t.Counts[name] += count
	}
	if r.Counts["undecided"] > 0 {
		t.Undecided = append(t.Undecided, r.Plan.Seed)
	}
	if r.Failure != nil {
		t.Failures = append(t.Failures, r)
	}
}

// String says how much was done, and how fast. An event is one input of a node with all its checks.
func (t Totals) String() string {
	cores := float64(min(runtime.GOMAXPROCS(0), runtime.NumCPU()))
	seconds := t.Took.Seconds()
	return fmt.Sprintf("%s in %v: %.1f seeds/s, %.1f cluster-hours per minute, %.0f checked events per second and core; "+
		"per simulated second %.1f operations, %.2f faults, %.0f events",
		plural.Count(t.Seeds, "seed"), t.Took.Round(time.Millisecond), float64(t.Seeds)/seconds, t.Simulated.Hours()/t.Took.Minutes(),
		float64(t.Events)/seconds/cores,
		float64(t.Counts["operations"])/t.Simulated.Seconds(), float64(t.Counts["faults"])/t.Simulated.Seconds(), float64(t.Events)/t.Simulated.Seconds())
}
