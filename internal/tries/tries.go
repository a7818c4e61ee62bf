package tries

import (
	"fmt"
	"math"
	"math/rand/v2"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/scenario"
)

// Default is the usual maximum number of tries.
const Default = 5

// UntilJudged repeats a scenario until its verdict is pass or fail, or no tries are left. It retries only if another run can help: the
// machine was too busy, or judgeable is true. judgeable means that the scenario normally reaches a verdict, because it is in the catalogue
// or plants a bug.
func UntilJudged(most int, judgeable bool, once func(try int) (scenario.Result, error)) (scenario.Result, error) {
	for try := 1; ; try++ {
		result, err := once(try)
		again := result.Verdict == check.Unknown && !result.Interrupted && !result.Unproven && (judgeable || result.Starved)
		if err != nil || !again || try >= most {
			return result, err
		}
	}
}

// Seed derives the seed of a try from the seed of the whole run. The first try uses that seed itself.
func Seed(run uint64, try int) uint64 {
	if try == 1 {
		return run
	}
	return 1 + rand.New(rand.NewPCG(run, uint64(try))).Uint64N(math.MaxUint32)
}

// Folder returns the folder of a try, given that of the first one.
func Folder(first string, try int) string {
	if try == 1 {
		return first
	}
	return fmt.Sprintf("%s-try-%d", first, try)
}
