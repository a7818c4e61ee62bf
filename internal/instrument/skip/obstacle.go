package skip

import (
	"fmt"
	"os"
	"strings"
	"time"
)

// Patience is the true time after which a skip gives up, unless it has skipped at least as much in that time.
const Patience = 15 * time.Second

// longestRest is the most true time that the rest of a skip may need, at its present speed.
const longestRest = 30 * time.Minute

// Obstacle is what holds a jump back. The zero value is nothing.
type Obstacle struct {
	Node string
	What string // a clause, as in "packets were in flight"

	process int // in place of What
}

// tracerWorks is seldom the cause, but the sign of a busy program.
const tracerWorks = "its programs were always about to wake up"

func (o Obstacle) holds() bool { return o != Obstacle{} }

func (o Obstacle) clause() string {
	if o.process == 0 {
		return o.What
	}
	name, err := os.ReadFile(fmt.Sprintf("/proc/%d/comm", o.process))
	if err != nil {
		return "short-lived processes kept running"
	}
	return fmt.Sprintf("the process %q kept running", strings.TrimSpace(string(name)))
}

// StuckError ends a skip that does not get on.
type StuckError struct{ Node, Why string }

func (e *StuckError) Error() string { return e.Why }

// progress watches whether a skip gets on.
type progress struct {
	patience time.Duration
	since    time.Time
	offset   time.Duration              // then
	held     map[Obstacle]time.Duration // since then
	excused  time.Duration
}

// longestResend is the longest pause of TCP between two repetitions.
const longestResend = 2 * time.Minute

// excuse notes a wait for Linux to give a connection up. Up to longestResend in all, that needs no patience.
func (p *progress) excuse(waited time.Duration) {
	p.held[Obstacle{Node: "some node", What: "connections kept timing out"}] += waited
	if p.excused += waited; p.excused < longestResend {
		p.since = time.Now()
	}
}

// check returns an error if too little was skipped lately. A rest that is shorter than the patience is simply waited for.
func (p *progress) check(offset, left time.Duration) error {
	if time.Since(p.since) < p.patience {
		return nil
	}
	gained, took := offset-p.offset, time.Since(p.since)
	rest := time.Duration(float64(left) * float64(took) / float64(gained+took))
	if gained >= p.patience && rest <= longestRest || left <= p.patience || len(p.held) == 0 {
		p.since, p.offset = time.Now(), offset
		clear(p.held)
		return nil
	}
	var worst Obstacle
	var longest time.Duration
	for o, long := range p.held {
		if o.What == tracerWorks {
			long /= 16
		}
		if long >= longest {
			worst, longest = o, long
		}
	}
	if gained >= p.patience {
		return &StuckError{worst.Node, fmt.Sprintf("%s so often that the rest would take %v", worst.clause(), rest.Round(time.Minute))}
	}
	return &StuckError{worst.Node, fmt.Sprintf("%s for %v", worst.clause(), p.patience)}
}
