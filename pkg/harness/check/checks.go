package check

import (
	"context"

	"whitewater/internal/check"
	"whitewater/internal/check/keyless"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/linear"
	"whitewater/internal/check/raft"
	"whitewater/internal/check/set"
	"whitewater/pkg/harness/load"
)

// All returns the checks for systems with keys (key-value stores), in the order of the report. [Keyless] returns the others.
func All() []Check {
	return described(append(raft.With(check.Responses(), linear.Check(), kv.Durability(), kv.ExactlyOnce()), check.Load())...)
}

// Keyless returns the checks for systems without keys.
func Keyless() []Check { return described(keyless.Echo(), keyless.UniqueIDs(), set.Shared()) }

func described(checks ...Check) []Check {
	for i, c := range checks {
		checks[i].Property = check.Rows().Row(c.Name).Promise
	}
	return checks
}

// Judge runs every check that applies to the run. For a system with keys, these are [All]. Otherwise there are three: the check from
// [Keyless] that matches the clients' operations, "responses" and "load". Checks that have not started when the context ends return Unknown.
func Judge(ctx context.Context, run *Run) []Finding {
	checkOf := map[load.Kind]Check{load.Echo: keyless.Echo(), load.Generate: keyless.UniqueIDs(), load.Add: set.Shared(), load.Read: set.Shared()}
	for _, op := range run.History {
		if own, found := checkOf[op.Kind]; found {
			return check.Judge(ctx, run, []Check{own, check.Responses(), check.Load()})
		}
	}
	return check.Judge(ctx, run, All())
}

// Worst returns the worst verdict of the findings: fail, then unknown, then pass. It ignores NotObserved and Allowed, and returns
// Unknown if no other verdict is left.
func Worst(findings []Finding) Verdict { return check.Worst(findings) }
