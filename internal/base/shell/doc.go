// Package shell writes text for a terminal: commands that can be pasted into a POSIX shell, and foreign text that controls nothing.
package shell
