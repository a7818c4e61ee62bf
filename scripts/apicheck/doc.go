// Apicheck fails if a Go program that was written against a release would no longer compile. make lint runs it.
//
// It compares the working tree with each release by golang.org/x/exp/apidiff. That library compares one package at a time, so it
// rejects a type that has moved to another package even if an alias remains. Apicheck therefore copies all packages of the module
// into one, and compares the copies. With the flag -newest, it compares only with the newest release.
//
// broken-since-1ab35f1.txt lists the names that cannot serve both releases. docs/project/upgrading.md shows the edits.
//
// It also fails on a name that is new below pkg/harness since the last release, unless added.txt lists it. That includes the fields
// and methods of a type in internal that has an alias there, or that such a type hands out.
//
// Its dependencies are in tools.mod, and go.mod ignores this folder:
//
//	go tool -modfile=tools.mod apicheck
//	go test -modfile=tools.mod ./scripts/apicheck
package main
