// Package fault decides what happens to whole messages: whether each is lost, delayed, duplicated, reordered, held or corrupted.
//
// In: a Fault as the control API describes it, and the messages of a link. Out: a Decision for each message that the fault
// selects. All decisions about one message make an Effect, which package link carries out.
//
//	Fault ──New──> Active ──Decide──> Decision ──Add──> Effect
//
// # Invariants
//
//  1. Random decisions are a hash of the seed, the fault, the link and the message's number (package random). The order in
//     which other messages arrive has no influence.
//  2. A response has the number of its request.
//  3. A fault selects a message by the body that the sender sent. Changes by other faults do not matter.
//
// Validate needs no running proxy.
package fault
