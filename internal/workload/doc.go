// Package workload says what clients do. Each [Workload] is one value in a file of its own, and one line in [All]. Package load carries
// it out, and package checkers chooses its checks.
package workload
