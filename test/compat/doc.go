// Package compat tests that the programs still have the names that a release had: commands, flags, routes, metrics, and keys of scenario
// and system files. names.txt lists them. The tests observe only behaviour, so they do not depend on how the programs are built.
//
// A new name needs no line in the list until it is released. Never remove a line. scripts/apicheck checks the Go names.
//
// The folder chaostest has an example of release 1ab35f1. Do not edit it.
package compat
