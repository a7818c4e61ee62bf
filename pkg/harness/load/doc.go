// Package load runs clients that write and read a cluster's key-value store through a [Driver], and records the history of their
// operations.
//
// A new user needs it only to write a [Driver] in Go.
//
// [Start] takes [Options], and [Endpoints], which returns the current addresses of the nodes. [Load.History] returns one [Operation] for
// each call of a client, with every attempt made for it.
//
// A [Workload] says what the clients do: its setup, a [Generator] for each client, and a [FinalReader]. An operation may be a transaction
// over several keys; see [Micro].
//
// # Outcomes
//
// An attempt is ok, refused (it had no effect, because nothing was sent or the node said so) or unknown. An operation is ok
// after an ok attempt, failed if every attempt was refused, and else unknown. An operation of unknown outcome may take
// effect at any later time. So its client ends, as in Jepsen, and a new one with another name and another session takes its
// place.
//
// # What checks rely on
//
//   - A session has one write at a time. A retry has the sequence number of the first attempt.
//   - Without a session, a write is retried only if it was refused, because a retry would be a new write.
//   - Every value and every appended token is unique.
//   - Operation.Call is taken before the first byte is sent, Operation.Return after the last byte was received.
//   - The operations of a client depend only on the seed and its number. Exception: a compare-and-set takes its expected revision or value
//     from the cluster's answers.
//
// Clients call the nodes directly, not through the fault proxy.
package load
