// Package registry knows the drivers by their names, keys and operations, and checks the [Spec] of a system file. table.go describes them.
//
// It links no database's client library. Package builtin has the code of the drivers.
package registry
