// Package metric judges the rules that a system file states about the Prometheus metrics of its nodes.
//
// A [Watch] collects the series of one [Rule] from samples. It compares readings only within a stretch: successive answers of one process,
// without an outage between them. Nodes are not read at the same moment, so rules over several nodes compare the ranges of their values in
// a window of time.
package metric
