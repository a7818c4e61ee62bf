// Command benchrounds measures how soon a hunt of an application is useful. `make bench-hunt APP=1 ARGS=…` runs it.
//
// The application is the user's. Each of these flags is a line for the shell that calls "$HARNESS", and each gives rows of the table:
//
//	--checklist tries the whole list: its time, also in passes of the suite, the share of its faults without a verdict, and the memory
//	--sound     hunts a correct system: the faults at requests that get a verdict in --for, and the time before the first fault
//	--broken    hunts a system with a bug: the time until it is found, and from then until a scenario of one fault has failed
//	--timeouts  tests a system with a long time-out: the time until the verdict
//	--memory    tests a system with the scenario that is appended: the harness's peak memory after --rounds rounds, and after ten times as many
//
// Each --harness gets a column. They are measured one after the other, and need an idle host.
package main
