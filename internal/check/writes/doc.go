// Package writes finds the writes of test commands that a system has doubled or lost, by comparing them with those of the calm system.
//
// An application may allow both. So each is a failure only if the system promises otherwise, and else a warning.
package writes
