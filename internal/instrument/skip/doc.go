// Package skip lets idle time pass at once for all programs of a run.
//
// Their clocks show the true time plus one offset. The tracer of each node posts its threads and their next deadline on a [Board]. When
// nothing works (look.go), the [Skipper] moves the offset to the earliest deadline, and wakes the tracers whose waits are over. While
// anything works, time passes at its usual speed. So a skip is a run in which nobody had to wait.
//
// The tracer's side is in package clock.
package skip
