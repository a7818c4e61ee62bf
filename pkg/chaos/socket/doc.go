// Package socket provides TCP features that package net lacks: ports that stay bound without listening, copies inside the kernel
// that can be interrupted without losing a byte, and reads and writes that use no buffer while they wait.
//
// Every operation blocks and respects the deadlines of its net.Conn. A deadline in the past interrupts it, and the next call
// continues where it stopped. A Splicer, a Reader and a Writer are for one goroutine and one direction of a connection. Pipes and
// Buffers are shared by all connections.
//
// It needs Linux or macOS. The build tag "portable" selects the Port and the Splicer of macOS on Linux, so that they can be tested there.
package socket
