// Package series counts the results of scenarios that run many times, as with "harness test --count".
//
// A [Tally] keeps counts, and one example of each kind of result. So its size does not grow with the number of runs.
package series
