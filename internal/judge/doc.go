// Package judge makes the verdict of a run from its folder alone: no process, no network, and no clock but the limit on its own time. A
// live run and a stored one are judged by the same code.
//
// verdict.go has the whole rule for one folder: collect the findings, decide each one once, and take the worst. It reads two tables: the
// checks, in package check, and the excuses, in excuses.go. judgment.go lists the parts that the rule asks. Each part is a type with one
// subject, such as the exits or the suite. It reports what the run shows, or where and when an excuse held.
//
// This verdict is not always the last. The follow-ups in package trial make further runs, and can replace it afterwards.
package judge
