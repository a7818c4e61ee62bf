package launch

import (
	"math"
	"math/rand/v2"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/runner"
	"whitewater/internal/runner/scenario"
)

// DefaultTries is the usual maximum number of tries.
const DefaultTries = 5

// untilJudged repeats a scenario until its verdict is pass or fail, or no tries are left. It retries only if another run can help: the
// machine was too busy, the next run will watch a service for longer or leave a check out of its checkpoints, or judgeable is true.
// judgeable means that the scenario normally reaches a verdict, because it is in the catalogue or plants a bug.
func untilJudged(most int, judgeable bool, once func(try int) (scenario.Result, error)) (scenario.Result, error) {
	for try := 1; ; try++ {
		result, err := once(try)
		isOpen := result.Verdict == check.Unknown && !result.Interrupted && !result.Unproven && result.Control == nil
		hasTaught := judge.NeedsLongerWatch(result) || slices.ContainsFunc(result.Findings, runner.IsOfCheckThatWrote)
		again := isOpen && (judgeable || result.Starved || hasTaught)
		if err != nil || !again || try >= most {
			return result, err
		}
	}
}

// seedOfTry derives the seed of a try from the seed of the whole run. The first try uses that seed itself.
func seedOfTry(run uint64, try int) uint64 {
	if try == 1 {
		return run
	}
	return 1 + rand.New(rand.NewPCG(run, uint64(try))).Uint64N(math.MaxUint32)
}
