// Package record writes what happens in a proxy to a file, and repeats it from such a file.
//
// In: the steps and decisions of a chaos.Server that has a Session as its Recorder. Out: a record, which is lines of JSON. The
// first line has the version, the hash and the seed; each other line is a step of changes or a decision about one message.
//
// A replay makes the recorded changes again at their times, and repeats the recorded decisions. Triggers fire by messages and
// durations end by themselves, as in the first run. Decisions that the record does not have are made by the hash.
package record
