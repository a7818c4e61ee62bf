// Package steady learns what a system of services does without faults, and says whether it does so again after them.
// docs/concepts/steady-state.md is the manual.
//
// A [Tracker] is a state machine without a clock or processes. It gets each [Request], and now and then a [Look] at each node:
//
//	idle       before the load: Unsettled names what the first fault must wait for
//	loaded     the load runs, and no fault has begun: Undecided names what it should go on for
//	disturbed  faults act
//	healed     Missing names what has not come back
//
// The rule is that what has regularly succeeded without faults must succeed again. flow.go, polls.go and regular.go learn what is regular,
// absence.go looks for requests that no longer succeed, refusals.go for those that fail more often, and processes.go for processes that do not last.
//
// What it has learned is a [State]. A later run begins with that, and so need not watch as long.
package steady
