// Package clock gives all processes of a node a clock of their own, which can jump and drift. It needs Linux on amd64.
//
// Programs in every language read the time through the vDSO, a library that the kernel maps into each process. At each exec, a tool of the
// node's tracer maps a replacement. That asks the kernel's vDSO, and converts the answer by the settings in a page of shared memory. So a
// read stops no thread.
//
// The kernel's timers know only the true time. A seccomp filter therefore stops the system calls that have a deadline, and the tool converts it.
//
//	clock.go                the harness's handle
//	tool.go                 the tracer's side: requests and processes
//	setting.go, page.go     the arithmetic, and the shared memory
//	vdso_linux_amd64.s      the code of the replacement
//	vdso.go, elf.go         make a shared object of it
//	install.go              puts that into a new program
//	calls.go, filter.go     which system calls are stopped
//	convert.go              how one is changed
//	readings.go, files.go   calls that report a time
//	waits.go, signals.go    waits, which also outlast ignored signals on a node with the true time
//	timers.go, alarms.go    timers with a descriptor, and with a signal
//	skips.go, hidden.go     the node's part in skipping time
//	gaps.go                 what keeps the true time, and is reported
package clock
