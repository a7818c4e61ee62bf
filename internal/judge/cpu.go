package judge

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// cpuWaits knows when processes waited for a processor, and which failures that explains.
type cpuWaits struct {
	*facts
	timing *timing

	waited      time.Duration // most time that a process waited for a processor within one election timeout
	slowScrapes []span        // answers with metrics that took as long as starvation
}

// measureScrapes counts a slow answer with metrics as a wait for a processor, unless the run itself has paused processes.
func (c *cpuWaits) measureScrapes(samples map[string][]observe.Sample) {
	if slices.ContainsFunc(c.course.Faults, func(f check.Fault) bool { return f.Kind == check.FaultPause || f.Then == check.ThenStall }) {
		return
	}
	for _, process := range samples {
		for _, sample := range process {
			if sample.Err != "" {
				continue
			}
			c.waited = max(c.waited, sample.ScrapeDuration)
			if sample.ScrapeDuration >= c.starvation() {
				c.slowScrapes = append(c.slowScrapes, span{sample.Mono, sample.End()})
			}
		}
	}
}

// starved reports whether a process ever waited for a processor for half of an election timeout or longer.
func (c *cpuWaits) starved() bool { return c.waited >= c.starvation() }

func (c *cpuWaits) busyHost(f check.Finding) []trouble {
	if f.RestsOn == excuseCPU {
		return because(tooBusy(c.longestWait()))
	}
	if isAboutLimits(f) || c.hadTimeToRecover(f) {
		return nil
	}
	if c.upsets(f) {
		return because(tooBusy(c.waited))
	}
	all := []trouble{{spans: c.starvedSpans(), why: tooBusy(c.waited)}}
	if s, lost := c.timing.spanOf(f), c.withoutCPU(); covered(lost, s) >= s.length()/troubleShare { // short waits add up in every run
		all = append(all, trouble{spans: lost, why: tooBusy(covered(lost, s))})
	}
	return all
}

func (c *cpuWaits) busyHostMetric(f check.Finding) []trouble {
	if f.RestsOn != excuseCPUMetric {
		return nil
	}
	return because(tooBusy(c.longestWait()))
}

func (c *cpuWaits) longestWait() time.Duration {
	longest := c.waited
	for _, s := range c.lostToWaits() {
		longest = max(longest, s.length())
	}
	return longest
}

// withoutCPU returns all the time in which some process waited for a processor.
func (c *cpuWaits) withoutCPU() []span { return append(c.lostToWaits(), c.starvedSpans()...) }

// hadTimeToRecover reports whether the runner has made up for a busy machine: the nodes had processors for as long as in any other wait
// that is not excused.
func (c *cpuWaits) hadTimeToRecover(f check.Finding) bool {
	s, limit := c.timing.spanOf(f), c.plan.Expect.Recovery.Or(c.system.Patience())
	return f.Check == plan.FindRecovery && f.Since != 0 && s.length() > limit*3/2 && s.length()-covered(c.withoutCPU(), s) > limit-limit/troubleShare
}

// upsets reports whether starvation has caused an election that a failure counts, or that has changed what a later step waits for.
func (c *cpuWaits) upsets(f check.Finding) bool {
	starved := c.starvedSpans()
	caused := 0
	for _, l := range c.course.Leaders[min(c.course.FirstLeaders(), len(c.course.Leaders)):] {
		if covered(starved, span{l.Mono - 1, l.Mono}) > 0 && (f.When == 0 || l.Mono < f.When) {
			caused++
		}
	}
	if b := c.plan.Expect.Elections; f.Check == findElections && b != nil && b.Max != nil && caused > 0 {
		return true
	}
	return f.Check == plan.FindTimeline && caused > 0
}

// starvedSpans returns when processes were starved. In a cluster, each time includes the election that it may have caused.
func (c *cpuWaits) starvedSpans() []span {
	if !c.starved() {
		return nil
	}
	var spans []span
	if c.course.Machine.Waited >= c.starvation() || len(c.slowScrapes) == 0 {
		spans = c.timing.troubled(runfolder.HarnessWaited)
	}
	for _, s := range c.slowScrapes {
		spans = append(spans, span{s.from, c.timing.later(s.to, c.timing.aftermath())})
	}
	return spans
}

// lostToWaits returns the time that threads of the nodes spent waiting for a processor.
func (c *cpuWaits) lostToWaits() (spans []span) {
	for _, t := range c.course.Troubles {
		if t.Kind == runfolder.NodesWaited {
			spans = append(spans, span{t.To - int64(t.Lost), t.To})
		}
	}
	return spans
}

func blamesCPU(f check.Finding) bool { return f.Excuse == excuseCPU || f.Excuse == excuseCPUMetric }

// tooBusy says that the machine was too busy for a verdict.
func tooBusy(waited time.Duration) string {
	return fmt.Sprintf("but a process waited %v for a processor: this machine is too busy to judge that", waited.Round(time.Millisecond))
}
