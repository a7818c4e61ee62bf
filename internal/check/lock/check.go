package lock

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Fencing returns the check "lock".
func Fencing() check.Check {
	return check.Check{
		Name: "lock", Needs: "a lock that was granted twice", From: check.Clients, Examine: examine,
	}
}

func examine(_ context.Context, r *check.Result) string {
	acquired, released := map[string][]*load.Operation{}, map[[2]string]int64{}
	for i, op := range r.Run.History {
		if op.Kind == load.Acquire && op.Outcome == load.OK && op.Output != "" {
			acquired[op.Key] = append(acquired[op.Key], &r.Run.History[i])
		}
		if held := [2]string{op.Key, op.Input}; op.Kind == load.Release && (released[held] == 0 || op.Call < released[held]) {
			released[held] = op.Call
		}
	}
	total, early, byWall := 0, 0, !slices.Contains(r.Run.Promises, check.PromiseMonotonicLeases)
	for _, key := range slices.Sorted(maps.Keys(acquired)) {
		ops := acquired[key]
		grants, err := grantsOf(r.Run, ops, released, byWall)
		if err != nil {
			r.Unknown("%v", err)
			continue
		}
		total, r.Judged = total+len(grants), r.Judged+len(grants)-1
		for _, op := range ops[1:] { // the first grant cannot be wrong
			r.Observed.Answer(op)
		}
		for _, v := range Check(grants) {
			report(r, v.Anomaly, *ops[v.Earlier], *ops[v.Later])
		}
		if byWall && !slices.Contains(r.Run.Promises, check.PromiseWallClockLeases) {
			strict, _ := grantsOf(r.Run, ops, released, false) // they were read without an error above
			early += len(Check(strict))
		}
	}
	if early > 0 {
		r.Remark("after a clock fault, %s ended early: with `promises: %s` that fails, and with %s it is expected",
			plural.Count(early, "lease"), check.PromiseMonotonicLeases, check.PromiseWallClockLeases)
	}
	return fmt.Sprintf("%s of %s %s not overlap",
		plural.Count(total, "grant"), plural.Count(len(acquired), "lock"), plural.Agree(total, "has a rising token and does", "have rising tokens and do"))
}

func grantsOf(run *check.Run, ops []*load.Operation, released map[[2]string]int64, byWall bool) ([]Grant, error) {
	grants := make([]Grant, len(ops))
	for i, op := range ops {
		token, err := strconv.ParseUint(op.Output, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("operation %d returned the token %q, which is not a whole number from 0", op.ID, op.Output)
		}
		lease, err := strconv.ParseInt(op.Input, 10, 32)
		if err != nil {
			return nil, fmt.Errorf("operation %d has the lease %q, which is not a number of milliseconds", op.ID, op.Input)
		}
		grants[i] = Grant{Token: token, Call: op.Call, Return: op.Return, Until: leaseEnd(run, op.Call, time.Duration(lease)*time.Millisecond, byWall)}
		if at, ok := released[[2]string{op.Key, op.Output}]; ok {
			grants[i].Until = min(grants[i].Until, at)
		}
	}
	return grants, nil
}

func report(r *check.Result, anomaly Anomaly, earlier, later load.Operation) {
	why := map[Anomaly]string{
		SharedToken: "the same token",
		FallenToken: "the higher token " + earlier.Output,
		TwoHolders:  "the lock, had not released it, and its lease of " + earlier.Input + " ms had not run out" + blameClock(r.Run, earlier.Call, later.Return),
	}[anomaly]
	node := check.LastNode(later)
	r.Name(later, earlier)
	r.Fail(later.Return, node, "%s gave client %s the lock %s with the token %s, but at %s client %s had got %s",
		node, later.Client, later.Key, later.Output, r.Run.Offset(earlier.Return), earlier.Client, why)
}
