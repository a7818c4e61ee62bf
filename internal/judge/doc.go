// Package judge makes the verdict of a run from its folder alone: no process, no network, and no clock but the limit on its own time. A
// live run and a stored one are judged by the same code.
//
// The findings come from the checks of package check, and from what the runner has recorded about the course of the run. Then:
//
//   - A run fails only if the system broke a promise. What a busy machine, a full disk or a taken port may have caused is unknown.
//   - A run that was cut short can fail, but never pass.
//   - With expect_fail, the run passes only if one of the named checks fails.
package judge
