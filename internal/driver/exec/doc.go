// Package exec is the driver of a client program that the user writes, in any language. Each client of the load runs a process of its own.
// The process reads one operation per line from its standard input, and writes one answer per line to its standard output:
// docs/reference/drivers.md has the format.
package exec
