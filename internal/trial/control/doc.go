// Package control finds out what a failure needs. It runs the load of the failed run without the faults (plan.go). If that fails too, it
// also leaves out the instruments, which are the disk model and the tracer (control.go). Package trial runs the plans.
package control
