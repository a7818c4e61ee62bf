// Package hunt searches for failures of a system: it draws plans (package draw), runs and judges them on all cores, groups the failures by
// their cause, and reduces the first of each cause (package shrink). Package huntfolder has what it records. docs/guides/hunt.md is the manual.
//
//	hunt.go       the options, and the turns of searching and shrinking
//	search.go     the runs of the search
//	deadline.go   how the hunt ends in time
//	knowledge.go  what runs have reached, and what follows from that for the next plan
//	properties.go what runs have shown of the system's own properties
//	cause.go      when two failures are the same
//	failure.go    the folder of a failure, and its shrinking
//
// The hunt knows nothing about particular bugs.
package hunt
