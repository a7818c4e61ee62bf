// Package testcmd runs the user's own load and checks: executables whose names say when they run. It follows the convention that
// Antithesis has published for its test templates.
//
// [Read] finds the templates in a folder, and [Template.Choose] the commands of one run. A [Composer] then runs them in three parts:
//
//	First    the first_ command, alone
//	Begin    the drivers and the anytime_ commands, again and again, while the runner carries out its steps
//	Finish   the end of those, and the checks that need a healed system
//
// A suite is one more command, which has a place in each part. The composer also counts which requests of the commands are served.
//
// A command asks for a time without faults through [Quiet]. The composer only records; package judge makes the verdict.
//
// Every command starts on the [host.Host] that Options.Host returns for it, so commands of one run can live in different places.
package testcmd
