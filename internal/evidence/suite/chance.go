package suite

import (
	"math"
)

// Luck says whether the flakiness of a suite explains its failures.
type Luck int

// The answers.
const (
	NoLuck    Luck = iota // it fails clearly more often than on the calm system
	MayBeLuck             // there are too few tries to tell
	BadLuck               // it fails so on the calm system too, and about as often
)

const (
	unlikely = 0.05
	// veryUnlikely is for a failure that is known to be flaky. The tries end with a row of failures, which by itself makes them look bad.
	veryUnlikely = 0.0001
	// DecidingFailures is how often a suite must fail, although the system has had its time.
	DecidingFailures = 3
	// LeastPasses is how often in a row a suite must pass after the faults.
	LeastPasses = 3
)

// Luck compares tries that end with a failure with the calm ones.
func (s Study) Luck(tries []Try) Luck {
	if !s.IsFlake(tries[len(tries)-1]) {
		deciding := fromLastFailures(tries)
		if chance(count(deciding, Try.HasFailed), len(deciding), 0, len(s.Calm)) <= unlikely {
			return NoLuck
		}
		return MayBeLuck
	}
	failed := count(tries, Try.HasFailed)
	flakes := count(s.Calm, Try.HasFailed)
	switch p := chance(failed, len(tries), flakes, len(s.Calm)); {
	case p <= veryUnlikely:
		return NoLuck
	case p > unlikely && len(tries)-failed >= LeastPasses:
		return BadLuck
	}
	return MayBeLuck
}

// TriesForAPass returns how many failures in a row flakiness can hardly explain.
func (s Study) TriesForAPass() int {
	const most = 20
	flakiness := float64(count(s.Calm, Try.HasFailed)) / float64(len(s.Calm)+1)
	tries := DecidingFailures
	for tries < most && math.Pow(flakiness, float64(tries)) > veryUnlikely {
		tries++
	}
	return tries
}

// fromLastFailures returns the tries from the first of the deciding failures on.
func fromLastFailures(tries []Try) []Try {
	from := len(tries) - 1
	for from > 0 && count(tries[from:], Try.HasFailed) < DecidingFailures {
		from--
	}
	return tries[from:]
}

func count(tries []Try, is func(Try) bool) (n int) {
	for _, t := range tries {
		if is(t) {
			n++
		}
	}
	return n
}

// chance is Fisher's exact test, one-sided: how likely so many of all failures are among the tries, if those are like the calm ones.
func chance(failed, tries, calmFailed, calmTries int) (p float64) {
	allFailed := failed + calmFailed
	for k := failed; k <= min(tries, allFailed); k++ {
		p += math.Exp(logWays(tries, k) + logWays(calmTries, allFailed-k) - logWays(tries+calmTries, allFailed))
	}
	return p
}

// logWays is the logarithm of the binomial coefficient.
func logWays(n, k int) float64 {
	logFactorial := func(x int) float64 {
		value, _ := math.Lgamma(float64(x + 1))
		return value
	}
	return logFactorial(n) - logFactorial(k) - logFactorial(n-k)
}
