// Package ctl is the command line "chaosproxy ctl", which controls a running chaosproxy.
//
// In: arguments, the variable CHAOSPROXY_URL (or TOXIPROXY_URL), and standard input for a file named "-". Out: requests to the control
// API; a table, a sentence or, with --json, the response of the API on standard output; and an exit code: 0 done, 1 rejected or failed,
// 3 bad command line.
//
// command.go lists all commands. Each has its name, its arguments, and a function that defines its flags and returns its action. The
// command "change" can make every kind of chaos.Change. The common kinds also have shorter commands, with flags. Commands that also exist
// in toxiproxy-cli print the same messages as there.
//
// The package does not validate changes. It prints the errors of the server.
package ctl
