// Package descriptor lends out the descriptor of a file or socket for a system call.
package descriptor
