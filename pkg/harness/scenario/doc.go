// Package scenario reads and runs scenarios: YAML files that say which cluster to start, how to load it, what to do to it, and what must
// hold. docs/reference/scenario-file.md describes the format.
//
// A new user needs it only for the [Result] that package harnesstest returns, or to call [Parse], [Run] and [Check] outside a test. Its
// types are aliases, apart from [Options]. The packages in internal document them.
package scenario
