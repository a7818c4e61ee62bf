// Package writegap measures the longest time without an acknowledged write, from the history of a run's clients.
//
// Between two acknowledgements, it counts only the time in which at least one write was under way. So a paused load, a slow one and a
// load of reads are no outage. A client that hangs in a read cannot write, so a time in which reads wait and nothing is acknowledged
// counts too. The operations that set a workload up do not count.
package writegap
