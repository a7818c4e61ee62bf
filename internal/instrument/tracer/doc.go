// Package tracer follows a node's processes with ptrace, for several tools at once, because a thread can have only one tracer.
//
// The tracer is a process of its own: the stops of a traced child would end the harness's wait for its exit. The harness holds a [Tracer]
// (tracer.go), starts programs through it (gate.go), and sends requests to its tools. In the tracer's process one thread waits for stops
// (loop.go), and calls each tool with the stopped thread (tool.go, thread.go). Requests and timers run on that thread, too (serve.go), so a
// tool needs no locks. That thread never waits for a program, not even while a tool makes system calls in one (borrow.go).
//
// Tracing needs Linux on amd64.
package tracer
