// Package crash recognises why a program failed, in what it printed: a panic of Go or Rust, a sanitizer's report, a failed assertion, a
// traceback of Python, an exception of Java or JavaScript, or a log line of the level fatal.
//
// [Scan] finds all of them in a stream, in constant memory. [OfExit] chooses the one that ended a process, from the [Tail] of each output.
// If it knows none of them, [LastMessage] gives the line of each output to quote, which is above the frames and remarks at its end.
// [Reports] defines which of them are crashes, for exits and for [Alarms] alike.
// [LastBug] finds the exceptions that are crashes too, and [IsFailedCall] the panics that only pass on an error.
// [CauseLine] chooses the line to quote of a program that has failed, also if it has not crashed.
// Known findings depend on that choice. If the line is only a hint, [WithCause] adds its error.
// [Place] tells at which line of the source it happened.
package crash
