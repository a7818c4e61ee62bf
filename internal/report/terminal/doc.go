// Package terminal prints the results of a run: progress and a table on the terminal, and junit.xml for build servers.
//
// The caller passes the progress while a scenario runs, and the result when it has ended.
//
//   - On a terminal, the lines of running scenarios are redrawn at most five times a second. Otherwise, and with TERM=dumb, each
//     event is one plain line. NO_COLOR turns colours off.
//   - Each verdict is printed with its seed. For a verdict other than pass, the terminal has one sentence, the smallest evidence,
//     and how to run the scenario again. junit.xml has every finding.
//   - junit.xml is valid XML 1.0, whatever the processes printed.
package terminal
