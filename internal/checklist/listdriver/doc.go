// Package listdriver tries the faults of a checklist. It starts no process: its caller runs the copies of the system, and shows it what
// each has recorded.
//
// A copy gets one fault after the other, and a checkpoint after each round of them. A fault has survived once its checkpoint has passed.
// The wrong result of an attempt is confirmed once on a new copy. If a checkpoint fails or warns, its faults are halved until one does
// so alone. That is the only search.
//
// Each site of a fault is a task (task.go, phase.go). outcomes.go has every outcome that a task can have, with its reason. conclude.go
// chooses among them from the facts of a round, and decide.go carries the choice out and reports it for the journal.
package listdriver
