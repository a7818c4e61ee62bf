// Package toxic applies Toxiproxy's faults to a stream of bytes: delays, rate limits, slicing, loss, flipped bits and disconnects.
//
// In: chunks of bytes that one direction of a connection has received, the active toxics, and the time. Out: chunks that can be sent,
// in order; when to ask for the next one; and whether a toxic ends the connection.
//
//	Push ──> stage ──> stage ──> … ──> Pop       Sync: the active toxics, one stage each
//
// The Attributes of a Toxic create a stage for each connection that it affects. Each type has a file of its own.
//
// # Invariants
//
//  1. A stage never waits and reads no clock. The caller passes the time, and gets the time at which the next chunk is due.
//  2. Chunks keep their order while toxics are added, changed and removed. The chunks of a removed toxic go on at once. If a removed
//     timeout toxic has dropped data, the connection ends instead.
//  3. A frame is never lost in part, unless the connection ends. Chain.TakeLost reports lost frames.
//  4. Random decisions depend on the seed, the toxic, the link and the connection (package random).
//
// A Chain is for one goroutine. Toxics are immutable and shared.
package toxic
