// Package harnesstest runs a scenario with a system inside a Go test. It needs Linux, and no program of Whitewater.
//
// A new user starts here.
//
// Call [Main] in TestMain, and [Run] in a test. Unless the verdict is pass, the test fails and names a report that outlives it.
//
// Two environment variables apply to every run:
//
//	HARNESSTEST_SEED   the seed of all random choices; default: a new one
//	HARNESSTEST_OUT    the folder that keeps all runs; default: the temporary folder, which keeps only those that did not pass
package harnesstest
