// Package jsonlines writes and reads one JSON object on each line.
//
// A new user does not need it.
//
// Deprecated: Use package record.
package jsonlines
