// Package launch is the one way to start a run, for every command and for package harnesstest.
//
// [New] resolves a user's [Choices] once: the variant of the system, machines or the proxy, the scenarios that can run, the programs and
// the seed. The [Suite] then runs at one of three levels, each built on the one before:
//
//	Once    one run of any plan, judged
//	Judge   one scenario, tried until it has a verdict, with its report
//	Run     all scenarios, with the summary
//
// The package also names the folders of results, and writes the files that sum them up. A mistake of the user is a [shell.UsageError].
package launch
