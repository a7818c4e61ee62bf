// Package view reads the folder of a run into one value that can be shown: by the report, by exports and by a live console.
//
// In: the folder that the harness has written (docs/reference/run-folder.md). Out: a [Run] of plain structs with JSON tags.
//
//   - Times are nanoseconds since the clients began, so they are negative before that. [Run.Clock] converts them to CLOCK_MONOTONIC,
//     and [Run.Started] is the wall clock.
//   - Sizes are bounded, whatever the run did. What is left out is counted.
//   - Data that the folder lacks is described in [Run.Missing]. It is never guessed.
//
// # Files
//
//	run.go         the types
//	read.go        reads a folder
//	clock.go       converts the wall times in logs to times of the run
//	nodes.go       roles, indexes and milestones of each node
//	digest.go      the events that explain a loss
//	lives.go       when processes ended, and what their logs held until then
//	leading.go     which failure a reader should see first
//	operations.go  what the clients did
//	commands.go    what the user's test commands did
//	requests.go    the requests between machines
//	messages.go    messages between the nodes
//	lost.go        writes that were lost, and where they were last seen
//	contradiction.go  the smallest part of the history that cannot be explained
//	logs.go        lines of all logs, by time
//	printed.go     what the nodes printed around the failure
//	files.go       files that power losses changed
//	cuts.go        partitions, and the ends of overlapping faults, in words
//	faults.go      what faults do, in words
//	story.go       the whole run in one sentence
//	moments.go     the course of the run in a few steps
package view
