package suite

import (
	"math"
	"slices"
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
	// LeastPasses is how often in a row a small suite must pass after the faults: see [Size].
	LeastPasses = 3
)

// Luck compares tries that end with a failure with the calm ones.
func (s Study) Luck(tries []Try) Luck {
	deciding := fromLastFailures(tries)
	newFailures := count(deciding, s.isNew)
	if s.isNew(tries[len(tries)-1]) {
		if chance(newFailures, len(deciding), s.rareFlakes(), len(s.Calm)) <= unlikely {
			return NoLuck
		}
		return MayBeLuck
	}
	if firstPass := slices.IndexFunc(tries, func(t Try) bool { return !t.HasFailed() }); firstPass >= 0 {
		tries = tries[min(firstPass, len(tries)-len(deciding)):] // until then, the system was allowed to recover
	}
	failed := count(tries, Try.HasFailed)
	last := tries[len(tries)-1]
	flakes := count(s.Calm, func(calm Try) bool { return calm.HasFailed() || slices.ContainsFunc(last.Failures, calm.ignores) })
	switch p := chance(failed, len(tries), flakes, len(s.Calm)); {
	case p <= veryUnlikely:
		return NoLuck
	case p > unlikely && len(tries)-failed >= LeastPasses && newFailures == 0:
		return BadLuck
	}
	return MayBeLuck
}

// isNew reports whether a try has failed in a way that the calm ones have not shown.
func (s Study) isNew(t Try) bool { return t.HasFailed() && !s.IsFlake(t) }

// rareFlakes counts the calm tries that have failed like no other. A suite with many of them has more flakes that are still unknown.
func (s Study) rareFlakes() int {
	formOf := map[Failure]string{} // a form is slow to compute
	often := map[string]int{}
	for _, t := range s.Calm {
		for _, f := range t.Failures {
			if formOf[f] == "" {
				formOf[f] = f.Form()
			}
			often[formOf[f]]++
		}
	}
	isRare := func(f Failure) bool { return often[formOf[f]] == 1 }
	return count(s.Calm, func(t Try) bool { return slices.ContainsFunc(t.Failures, isRare) })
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
