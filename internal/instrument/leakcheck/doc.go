// Package leakcheck deals with LeakSanitizer, which is also a part of AddressSanitizer. It traces its own program at the exit, and makes
// the program fail if that already has a tracer.
//
// The tracer of the disk model leaves a program at that moment. A program with an own clock or with breakpoints cannot run without its
// tracer. So its check is switched off, and a tool of the tracer reports that.
package leakcheck
