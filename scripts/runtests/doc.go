// Command runtests is make test and make test-all. It runs the tests, and says at the end how many passed, and why others were skipped.
//
// Run it from the root of the repository, after make build. Its arguments are flags for go test. With -short, it runs the quick suite.
//
// It prints one line for each package, and the output of the tests that fail. A test that lacks a program skips with the words
// "needs PROGRAM", or with the error of exec.LookPath; the last lines then count it under that program.
package main
