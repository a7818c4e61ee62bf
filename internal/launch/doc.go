// Package launch turns a user's choices into runs and reports, for every command and for package harnesstest.
//
// [New] resolves the [Choices] once: the variant of the system, machines or the proxy, the scenarios that can run, the programs and
// the seed. The [Launcher] then offers three levels, each built on the one before:
//
//	Trials  runs of any plan, with their follow-ups: see package trial
//	Judge   one scenario, with a report for each try
//	Run     all scenarios, once or as a series of Count runs each, with the summary
//
// The package also names the folders of results, and writes the files that sum them up. A mistake of the user is a [shell.UsageError].
package launch
