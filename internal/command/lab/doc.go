// Package lab prepares `--lab` for the commands test, up and hunt: it makes a system of the Raft in MIT's lab, and chooses the tests that it can run.
package lab
