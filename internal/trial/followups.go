package trial

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/evidence/suite"
)

// FollowUp is a reason to start the system again after a run.
type FollowUp struct {
	// These are for the manual.
	Name    string
	When    string
	Runs    string // what runs, and how often at most
	Outcome string

	applies func(*inquiry) bool
	make    func(*inquiry, context.Context) error
	isTry   bool // it gives the case a new run, which may call for any follow-up again
}

// FollowUps returns the whole table, in the order in which it is read.
func FollowUps() []FollowUp { return slices.Concat(ofEachRun(), ofAVerdict()) }

// ofEachRun returns the follow-ups that every judged run gets if it needs them, also a repeat or a control run.
func ofEachRun() []FollowUp {
	exactSkips := FollowUp{
		Name:    "exact skips",
		When:    "A run has failed after a fast-forward in coarse steps.",
		Runs:    "The same scenario with exact steps, once.",
		Outcome: "If that fails, it replaces the run. Otherwise the run stays unknown.",
		applies: (*inquiry).failedAfterStride, make: (*inquiry).repeatWithExactSkips,
	}
	refusedCall := FollowUp{
		Name:    "refused call",
		When:    "The disk model has refused a system call, and no write has succeeded.",
		Runs:    "A short load with the disk model, and one without. The result holds for the whole command.",
		Outcome: "If only the second works, scenarios with disk faults are left out.",
		applies: (*inquiry).hadCallRefused, make: (*inquiry).tryWithoutDiskModel,
	}
	return slices.Concat([]FollowUp{refusedCall}, ofASuite(), []FollowUp{exactSkips})
}

// ofASuite returns the follow-ups for a run in which the user's suite has failed.
func ofASuite() []FollowUp {
	return []FollowUp{{
		Name:    "leftovers of one test",
		When:    "One test of [a long suite](../guides/suite.md#a-long-suite) keeps failing after the faults of a checklist.",
		Runs:    "That test alone on a fresh copy of the system, where it cannot clean up. Once for each test in a command.",
		Outcome: "If it then fails in the same way, the other tests judge the run, and no calibration is needed.",
		applies: (*inquiry).hasOneStuckTest, make: (*inquiry).seekLeftoversAlone,
	}, {
		Name:    "calibration of the suite",
		When:    "Only the suite has failed, and its own behaviour may explain that.",
		Runs:    fmt.Sprintf("[Calibration](../guides/suite.md#calibration) on a fresh copy of the system. A command completes at most %d calibrations.", mostStudies),
		Outcome: "The run is judged again. A failure that the suite also has on a sound system does not count.",
		applies: (*inquiry).needsStudy, make: (*inquiry).study,
	}, {
		Name:    "leftovers",
		When:    "A test has failed after the suite was interrupted, and calibration has interrupted only some tests.",
		Runs:    "The suite on a fresh copy of the system, where that test [cannot clean up](../guides/suite.md#tests-that-leave-data-behind). Once for each test in a command, and at most twice after a run.",
		Outcome: "A failure that old data can explain does not count against the system.",
		applies: (*inquiry).mayHaveTripped, make: (*inquiry).seekLeftovers,
	}, {
		Name:    "clean failure",
		When:    "A test has failed in a way that calibration never showed, and a fault at a request has left work half done.",
		Runs:    "The rounds with such failures, with `lose` or `close` in place of those faults, once. The result holds for the whole command.",
		Outcome: "If the test passes then, or fails in another way, it had a [wrong result](../guides/suite.md#wrong-results).",
		applies: (*inquiry).lacksCleanFailure, make: (*inquiry).failCleanly,
	}, {
		Name:    "wrong result",
		When:    "A test has got a [wrong result](../guides/suite.md#wrong-results) under faults.",
		Runs:    fmt.Sprintf("The part of the round with that result, or after a miss all rounds up to it. At most %d times for each result.", suite.MostRepeats),
		Outcome: "If it recurs too soon to be chance, the run fails. Otherwise it is unknown.",
		applies: (*inquiry).hasWrongResult, make: (*inquiry).repeatWrongResults,
	}}
}

// ofAVerdict returns the follow-ups of [Trials.Settle].
func ofAVerdict() []FollowUp {
	const (
		nextTry  = "The next try, with a new seed, up to `--tries`. A hunt goes on with its next scenario instead."
		replaces = "The new try replaces the run."
	)
	return []FollowUp{{
		Name: "longer observation", Outcome: replaces,
		Runs:    "The next try, up to `--tries`. To observe a service, it keeps the seed. A hunt goes on with its next scenario instead.",
		When:    "The run is unknown, and has shown that a service must be observed for longer, or that a final check changes data.",
		applies: (*inquiry).hasTaught, make: (*inquiry).tryAgain, isTry: true,
	}, {
		Name: "busy host", Runs: nextTry, Outcome: replaces,
		When:    "The run is unknown, and was starved of CPU.",
		applies: (*inquiry).wasStarved, make: (*inquiry).tryAgain, isTry: true,
	}, {
		Name: "recurrence",
		When: "The run has an unconfirmed failure. Outside a hunt, `--tries` must allow another try.",
		Runs: fmt.Sprintf("The same scenario and seed, at most %d times, or %d if the host may be the cause.", repeatsOfDoubt, repeatsOfHostDoubt),
		Outcome: "A repeat that fails replaces the run. If the finding comes back in one repeat, or in all if the host is blamed, it *recurs*, " +
			"and the command cannot pass. Otherwise it was noise. The run itself stays unknown.",
		applies: (*inquiry).isInDoubt, make: (*inquiry).repeatDoubts,
	}, {
		Name: "another try", Runs: nextTry, Outcome: replaces,
		When:    "The run is unknown, no finding recurs, and the scenario usually gets a verdict: it is from the catalogue, or expects a failure.",
		applies: (*inquiry).usuallyHasVerdict, make: (*inquiry).tryAgain, isTry: true,
	}, {
		Name:    "control runs",
		When:    "The run has failed, and `--control` is on, as it is in a hunt.",
		Runs:    "The same load without the faults, usually once. If that fails too, about ten more, by turns with and without the instrumentation.",
		Outcome: "They say [what the failure needs](../concepts/verdicts.md#control-runs). If it shows only under the instrumentation, the run is unknown.",
		applies: (*inquiry).needsControl, make: (*inquiry).control,
	}}
}
