// Package skip lets idle time pass at once for all programs of a run.
//
// Their clocks show the true time plus one offset. The tracer of each node posts its threads and their next deadline on a [Board]. When
// nothing works (look.go), the [Skipper] moves the offset to the earliest deadline, and wakes the tracers whose waits are over. While
// anything works, time passes at its usual speed. So a skip is a run in which nobody had to wait.
//
//	skipper.go          the jumps
//	look.go             the test for idleness
//	obstacle.go         what holds a jump back, and when a skip gives up
//	ledger.go, board.go the memory that the harness shares with the tracers
//	timers.go           the short timers of TCP, which hold a jump back
//	tcp_linux.go        the timers with which the kernel gives up a connection
//	socket_linux.go     access to the sockets of other processes
//
// The tracer's side is in package clock.
package skip
