// Package jepsen judges a history that another program wrote in Jepsen's format, as EDN or JSON. See docs/guides/histories.md.
//
// The order of the entries in the file is the order of time, as in Jepsen's own checkers, unless their times contradict it. A model
// converts operations for one of the checkers that also judge the harness's own runs. What a file may mean in two ways is judged in
// both, and is an error if the verdicts differ.
//
//	options.go, kinds.go    the options, and the table of models
//	entry.go, history.go    find the fields, and pair invocations with completions
//	clock.go                times, and whether they fit the order of the file
//	reading.go, keys.go     which value an operation has, and on which key
//	operation.go, names.go  compact storage; numbers for values of any type
//	nemesis.go              turns the entries of the nemesis into faults
//	consistency.go          Elle's names of models and anomalies; isolation.go judges by them
//	judge.go, verdict.go    the verdict
//	report.go, answer.go    the result, what the page shows, and the verdict as JSON
//
// Each other file is a model.
package jepsen
