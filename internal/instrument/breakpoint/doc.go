// Package breakpoint holds a thread of an unmodified program at the entry of a function, and learns which functions run.
//
// It is a tool of package tracer. The harness uses a [Client]. In the tracer, the tool replaces the first byte of a function by INT3 in the
// memory of each process (programs.go). It does not record which process has which breakpoint, because a fork copies them at an unknown
// moment. Whenever a thread meets one that nothing needs, the tool restores the byte (tool.go).
//
// hold.go has the failpoints, and coverage.go the breakpoints that only note a first call.
package breakpoint
