// Package record writes what happens in a proxy to a file, and repeats it from such a file.
//
// In: the steps and decisions of a chaos.Server that has a Session as its Recorder. Out: a record, which is lines of JSON. The
// first line has the version, the hash and the seed; each other line is a step (an atomic set of changes) or a decision about one message.
//
// A replay makes the recorded changes again at their times, and repeats the recorded decisions. Trigger firings and expiries are not
// replayed: they happen again by themselves. Decisions that are missing from the record are drawn from the seed as usual.
package record
