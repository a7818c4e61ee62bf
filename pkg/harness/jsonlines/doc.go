// Package jsonlines writes and reads one JSON object on each line.
//
// Deprecated: Use package record.
package jsonlines
