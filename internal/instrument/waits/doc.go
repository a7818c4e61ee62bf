// Package waits tells from /proc for how long the threads of a process will sleep. It stops no thread, and needs no tracer.
package waits
