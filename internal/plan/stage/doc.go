// Package stage is a running cluster as the steps of a scenario see it: its nodes, its network, its clients, and the faults that are
// active on it.
//
// An [Action] is what a step does, and a [Fault] is an action that lasts. Packages fault and step have the actions; this package has what
// they share.
//
// A Stage records what happens in the run's journal. It judges nothing. One goroutine at a time may use it.
package stage
