package checklist

import (
	"time"

	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
)

// pace is when this call began with its faults, and how much work was done before.
type pace struct {
	began time.Time
	done  time.Duration
}

// progress estimates the rest by how long the work of this call has taken. At first it goes by the usual factor.
func (l *List) progress() listed.Progress {
	if l.driver == nil {
		return listed.Progress{RunsEachTest: l.runsEachTest}
	}
	terms := l.terms()
	terms.Timing.Suite = findings.Seconds(l.stored.Pass) // as on a processor of its own
	done, rest := l.driver.Work(terms)
	if l.pace.began.IsZero() {
		l.pace = pace{time.Now(), done}
	}
	const withControlsAndCheckpoints = 2.0
	usual := withControlsAndCheckpoints / float64(max(1, l.c.Parallel/2))
	weight := float64(done+rest)/10 + 1
	factor := (float64(time.Since(l.pace.began)) + usual*weight) / (float64(max(0, done-l.pace.done)) + weight)
	p := l.driver.Progress()
	p.Rest = time.Duration(factor * float64(rest))
	return p
}
