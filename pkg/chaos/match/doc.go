// Package match selects messages by their kind, their method, and an expression over their body: `Term > 3 && len(Entries) > 0`.
//
// In: the text of an expression, once, and then bodies in MessagePack. Out: whether each body matches.
//
// The language is that of github.com/expr-lang/expr. The variables are the fields of the body. A missing field is nil, and so is an
// empty list in Go's encoding. Therefore len(nil) is 0, and any(nil, …) is false.
//
// # Invariants
//
//  1. If an expression fails for a body, the body does not match. Comparing a number with a text fails, for example.
//  2. The time of an evaluation is bounded: package wire limits the values in a body, and conditions inside others, as in
//     any(A, any(#, # == 3)), have a budget of about two million tests. An evaluation that uses it up fails.
//
// Programs are immutable and can be used by many goroutines.
package match
