package app

import (
	"fmt"
	"strings"
	"time"
)

const (
	// longestExactSkip is the real time that exact skips of the longest time-out may take. A failure after them needs no second run.
	longestExactSkip = 30 * time.Second
	// shortestSample is the real time of skips after which their speed is known.
	shortestSample = 2 * time.Second
	// stridesPerTimeout makes a stride so short that 24 timers in a row can be late within the margin of [system.System.PastTimeouts].
	stridesPerTimeout = 512
)

// nextStep returns the length of a step. The first are short, because what expires soon must be seen to expire while nothing else happens.
func nextStep(passed, whole time.Duration) time.Duration {
	return min(max(passed, whole/64), whole/8)
}

// fitStep makes a step the last one if it would leave only a small rest.
func fitStep(length, left time.Duration) (_ time.Duration, isLast bool) {
	if left < length+length/2 {
		return max(left, 0), true
	}
	return length, false
}

// skipPace is how fast the longest time-out passes.
type skipPace struct {
	whole        time.Duration // the time that must pass
	stride       time.Duration // 0: the skips are exact
	gained, took time.Duration // the programs' time and the real time of the skips with this stride
	betweenSteps time.Duration // the real time that the checks took after the last step
}

// after returns the pace with a further skip.
func (p skipPace) after(gained, took time.Duration) skipPace {
	p.gained += gained
	p.took += took
	return p
}

// timeToSkip estimates the real time for the skips from a point of the time-out to its end.
func (p skipPace) timeToSkip(at time.Duration) time.Duration {
	return time.Duration(float64(p.whole-at) * float64(p.took) / float64(max(p.gained, 1)))
}

// needsStride reports whether the skips are exact, and too slow for the rest of the time-out.
func (p skipPace) needsStride(at time.Duration) bool {
	return p.stride == 0 && p.took >= shortestSample && p.timeToSkip(at) > longestExactSkip
}

// takeStride chooses the stride. The speed is measured anew.
func (p *skipPace) takeStride() {
	p.stride = (p.whole / stridesPerTimeout).Truncate(time.Millisecond)
	if p.stride > 10*time.Second {
		p.stride = p.stride.Truncate(time.Second)
	}
	p.gained = 0
	p.took = 0
}

// timeLeft estimates the real time until the whole time-out has passed, with the checks after each step. The present step ends at "to".
func (p skipPace) timeLeft(at, to time.Duration) time.Duration {
	left := p.timeToSkip(at) + p.betweenSteps
	for to < p.whole {
		length, _ := fitStep(nextStep(to, p.whole), p.whole-to)
		to += length
		left += p.betweenSteps
	}
	return left
}

// describe tells a user how far the time-out has passed.
func (p skipPace) describe(at, to time.Duration) string {
	text := fmt.Sprintf("skipped %s of %s, about %s left", roughly(at), roughly(p.whole), roughly(p.timeLeft(at, to)))
	if p.stride > 0 {
		text += fmt.Sprintf(", stride %v", p.stride)
	}
	return text
}

// roughly writes a time in seconds, and from two minutes on in minutes.
func roughly(d time.Duration) string {
	if d < 2*time.Minute {
		return d.Round(time.Second).String()
	}
	return strings.TrimSuffix(d.Round(time.Minute).String(), "0s")
}
