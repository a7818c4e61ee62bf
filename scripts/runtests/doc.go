// Command runtests is make test, make test-all and make test-race. It runs the tests, and says at the end how many passed, and why others
// were skipped. With the arguments "ci COMMIT" or "release", it runs the steps of .ci/run or of make release-check (steps.go).
//
// Run it from the root of the repository, after make build. Its arguments are flags for go test. With -short, it runs the quick suite, which
// uses the cache of go test (cache.go). With packages after "--", it runs only these.
// test/schedule.txt says which test runs when. planner.go applies that to what has changed (changes.go) and has passed (passed.go).
//
// It prints one line for each package, and the output of the tests that fail. A test that lacks a program skips with the words
// "needs PROGRAM", or with the error of exec.LookPath; the last lines then count it under that program. It fails if the tests blame
// a busy host too often (busy.go).
package main
