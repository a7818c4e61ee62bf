// Package judge makes the verdict of a run from its folder alone: no process, no network, and no clock but the limit on its own time. A
// live run and a stored one are judged by the same code.
//
// verdict.go has the whole rule: collect the findings, decide each one once, and take the worst. It reads two tables: the checks, in
// package check, and the excuses, in excuses.go. The other files only report what a run shows.
package judge
