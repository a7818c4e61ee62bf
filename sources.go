// Package whitewater embeds files of this repository that programs need at run time.
package whitewater

import "embed"

// Sources has the packages that the harness compiles into programs of its users (internal/launch/labnode), and go.sum for what they import.
//
//go:embed go.mod go.sum pkg/wire/*.go pkg/harness/labnode/node/*.go
var Sources embed.FS

// LabNotes has the notes on a course's lab, as a table in Markdown.
//
//go:embed scenarios/lab/notes.md
var LabNotes string
