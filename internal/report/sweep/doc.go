// Package sweep compares runs of a scenario with different settings of the nodes.
//
// In: [Setting]s, each a flag with several values. [Combinations] returns every combination of them, and the caller runs the scenario
// with each. [Measure] then reads from the run what a user notices: elections, time without commits, and the latency of writes.
package sweep
