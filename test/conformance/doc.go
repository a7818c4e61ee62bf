// Package conformance tests that a program sees the same Linux under the disk model, an own clock and breakpoints as without them.
//
// It has only tests. Each runs a program bare and under instruments, and compares what it prints. The programs are the probes in testdata,
// and for make conformance the test suites of Go and CPython.
package conformance
