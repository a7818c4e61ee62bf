package main

import "fmt"

// The queries in this file give whole numbers that add up. increase() does not: it extrapolates, and its windows overlap.

// stepBefore moves a selector back to the previous point of a chart.
const stepBefore = " offset $__interval"

// lastKnown returns the last value of each series, also if its node is down.
func lastKnown(selector, within, offset string) string {
	return fmt.Sprintf("last_over_time(%s[%s]%s)", selector, within, offset)
}

// highest returns the highest value of a metric in the cluster. It looks back further while all nodes are down.
func highest(metric, offset string) string {
	selector := inCluster(metric)
	return fmt.Sprintf("(max(%s) or max(%s))", lastKnown(selector, "5m", offset), lastKnown(selector, "1d", offset))
}

// listed has a value for each node that belongs to the cluster, also if it is down.
func listed(over func(selector string) string) string {
	return fmt.Sprintf("(%s or %s)", over(inCluster("up", `job="raft"`)), over(inCluster("harness_node_up")))
}

// highestOfPresent is like highest, but without the nodes that left the cluster before the previous point. They may be of an earlier
// cluster with the same name, and their terms would hide those of the present one.
func highestOfPresent(metric, offset string) string {
	earlier := listed(func(selector string) string { return lastKnown(selector, "1d", "") })
	present := listed(func(selector string) string { return selector + " or " + lastKnown(selector, "$__interval", "") })
	within := func(time string) string {
		return fmt.Sprintf("max(%s unless on (node) (%s unless on (node) %s))", lastKnown(inCluster(metric), time, offset), earlier, present)
	}
	return fmt.Sprintf("(%s or %s)", within("5m"), within("1d"))
}

// countedByHarness returns how much a counter of the harness rose in the chosen time. Each run of a scenario has its own series, which
// begins at 0. Other clusters have none.
func countedByHarness(metric string) string {
	last := lastKnown(inCluster(metric), "$__range", "")
	return fmt.Sprintf("sum(%[1]s - %[2]s or %[1]s)", last, lastKnown(inCluster(metric), "1d", " offset $__range"))
}

// electionsInStep returns the number of elections since the previous point. Each election begins a term, and unlike a counter, the term
// survives a restart. It falls only if a new cluster takes the name of an old one.
func electionsInStep() string {
	return fmt.Sprintf("clamp_min(%s - %s, 0)", highestOfPresent("raft_term", ""), highestOfPresent("raft_term", stepBefore))
}

// electionsInRange returns the number of elections in the time that the user has chosen.
func electionsInRange() string {
	inStep := fmt.Sprintf("%s or 0 * %s", electionsInStep(), highest("raft_term", ""))
	return countedByHarness("harness_elections_total") + " or " + sumOfSteps(inStep)
}

// eachStep evaluates an expression at each point of the chosen time.
const eachStep = "[$__range:$__interval]"

func sumOfSteps(expr string) string { return fmt.Sprintf("sum_over_time((%s)%s)", expr, eachStep) }

// happenedInStep returns how much a counter of the nodes rose since the previous point, by labels. There is no value where it did not.
func happenedInStep(labels, selector string) string {
	value := func(offset string) string { return lastKnown(selector, "1h", offset) }
	return fmt.Sprintf("sum by (%s) (%s) > 0", labels, riseInStep(value))
}

// attemptsInStep returns how often each node tried to become the leader. A pre-vote and the vote after it are one attempt.
func attemptsInStep() string {
	attempts := func(offset string) string {
		return fmt.Sprintf("max by (node, instance, reason) (%s)", lastKnown(of("raft_elections_started_total"), "1h", offset))
	}
	return fmt.Sprintf("sum by (node, reason) (%s) > 0", riseInStep(attempts))
}

// riseInStep subtracts the previous value of a counter. If the node has restarted since then, the whole value is new.
func riseInStep(value func(offset string) string) string {
	return fmt.Sprintf("(%[1]s and on (node, instance) %[2]s) or (%[1]s - %[3]s)", value(""), restartedInStep(), value(stepBefore))
}

// restartedInStep has a value for each node that has restarted since the previous point.
func restartedInStep() string {
	start := inCluster("process_start_time_seconds", `job="raft"`)
	return lastKnown(start, "1h", "") + " > " + lastKnown(start, "1h", stepBefore)
}
