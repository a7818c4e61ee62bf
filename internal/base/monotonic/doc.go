// Package monotonic reads CLOCK_MONOTONIC without a system call, for loops in which that call would be much of the work.
package monotonic
