// Package view reads the folder of a run into one value that can be shown: by the report, by exports and by a live console.
//
// In: the folder that the harness has written (docs/reference/run-folder.md). Out: a [Run] of plain structs with JSON tags.
//
//   - Times are nanoseconds since the clients began, so they are negative before that. [Run.Clock] converts them to CLOCK_MONOTONIC,
//     and [Run.Started] is the wall clock.
//   - Sizes are bounded, whatever the run did. What is left out is counted.
//   - Data that the folder lacks is described in [Run.Missing]. It is never guessed.
package view
