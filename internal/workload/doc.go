// Package workload says what clients do, and what must hold for what they see. Each [Workload] is one value in a file of its own, and one
// line in [All]. Package load carries it out, and the judge runs its checks.
package workload
