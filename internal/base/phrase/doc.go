// Package phrase shortens a line of text, or reduces it to its kind.
//
// The kind of a line is its text with * in place of all that differs between runs. It knows no format of logs:
//
//	line     2026/12/25 23:13:28 INFO: 229c4c527a293f6c became leader at term 2
//	Kind     * INFO: * became leader at term *
//	Pattern  INFO: .* became leader at term
package phrase
