// Package shell writes words so that a printed command can be pasted into a POSIX shell.
package shell
