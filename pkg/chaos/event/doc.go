// Package event distributes what happens in a proxy to readers.
//
// In: events, published by any goroutine at any time. Out: for each reader the events that its Filter selects, in order.
//
// # Invariants
//
//  1. Publishing never waits for a reader. A reader that is too slow loses events, and is told how many.
//  2. Events are numbered from 1 without gaps. A reader that comes back resumes after the last number it has seen, as long as
//     the hub still keeps the events after it.
//  3. Events that are frequent (Fault, Message) are published only while a reader asks for them.
//
// The HTTP side of the stream is in package chaos.
package event
