// Package faketime moves a wall clock with libfaketime, where package clock cannot work: on other processors than amd64, and where ptrace is
// forbidden. It reaches only programs that use the C library, and has no drift.
package faketime
