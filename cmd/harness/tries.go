package main

import (
	"math"
	"math/rand/v2"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/scenario"
)

const (
	defaultOut   = "runs"
	defaultTries = 5 // maximum number of tries while a scenario's verdict is unknown
)

// untilJudged repeats a scenario until its verdict is pass or fail, or no tries are left. It retries only if another run can help: the
// machine was too busy, or judgeable is true. judgeable means that the scenario normally reaches a verdict, because it is in the catalogue
// or plants a bug.
func untilJudged(most int, judgeable bool, once func(try int) (scenario.Result, error)) (scenario.Result, error) {
	for try := 1; ; try++ {
		result, err := once(try)
		again := result.Verdict == check.Unknown && !result.Interrupted && (judgeable || result.Starved)
		if err != nil || !again || try >= most {
			return result, err
		}
	}
}

// seedOf derives the seed of a try from the seed of the whole run. The first try uses that seed itself.
func seedOf(run uint64, try int) uint64 {
	if try == 1 {
		return run
	}
	return 1 + rand.New(rand.NewPCG(run, uint64(try))).Uint64N(math.MaxUint32)
}
