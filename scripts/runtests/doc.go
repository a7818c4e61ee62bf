// Command runtests is make test, make test-all and make test-race. It runs the tests, and says at the end how many passed, and why others
// were skipped.
//
// Run it from the root of the repository, after make build. Its arguments are flags for go test. With -short, it runs the quick suite, which
// uses the cache of go test (cache.go) and leaves some packages out (slow.go).
// With packages after "--", it runs only these. Three variables make the full suite smaller:
// AFTER_QUICK (skips.go), SINCE (rare.go) and NO_ZOO.
//
// It prints one line for each package, and the output of the tests that fail. A test that lacks a program skips with the words
// "needs PROGRAM", or with the error of exec.LookPath; the last lines then count it under that program. It fails if the tests blame
// a busy host too often (busy.go).
package main
