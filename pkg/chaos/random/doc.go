// Package random makes random decisions by a hash, and not by a shared generator.
//
// In: a seed, and a Key that identifies the decision. Out: a number in [0, 1).
//
// # Invariants
//
//  1. The number depends only on the seed and the key. So the order in which messages arrive does not change a decision, and anybody
//     who knows seed and key can compute it again.
//  2. The numbers of different keys are independent.
//  3. Tests pin the hash function, and the constant Hash names it. A new function needs a new name, because recorded seeds would
//     lead to different decisions.
package random
