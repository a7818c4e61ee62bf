// Package clock gives all processes of a node a clock of their own, which can jump and drift. It needs Linux on amd64.
//
// Programs in every language read the time through the vDSO, a library that the kernel maps into each process. At each exec, a tool of the
// node's tracer maps a replacement. That asks the kernel's vDSO, and converts the answer by the settings in a page of shared memory. So a
// read stops no thread, which would be too slow. A preloaded library would miss Go and static programs.
//
// The kernel's timers know only the true time. A seccomp filter therefore stops the system calls that have a deadline, and the tool converts it.
package clock
