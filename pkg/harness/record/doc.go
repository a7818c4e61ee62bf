// Package record contains what all recordings of a run have in common: the clock of their times, what nodes did by themselves
// ([Exit], [Bypass]), and files with one JSON value in each line.
//
// A new user needs it only to read the files of a run in Go.
//
// Each line is written in a single write, so that a kill can leave only the last line incomplete. The reader ignores an
// incomplete last line, and limits the length of a line.
package record
