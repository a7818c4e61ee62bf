// Package ledger knows which acknowledged writes the replicas of a key must show in the end. It judges nothing: the final reads use it
// to know when they can stop, and package session to find lost writes.
package ledger
