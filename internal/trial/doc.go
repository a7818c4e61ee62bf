// Package trial makes runs, and decides when a plan must run again. No other package repeats a run to settle its verdict.
//
// [Trials.Run] makes one run. [Trials.Settle] then makes the repeats and the control runs that its verdict calls for. Both read one
// table, in followups.go. Each row of it has a file of its own. [SameFailure] says whether two failures are one.
//
// The runs come from a [Runner]: [Processes] in the harness, and a script in the tests.
package trial
