// Package activity keeps track of what a run is busy with, and for about how long. The runner shows that as the outlook of its progress.
//
// Activities nest: a wait for a service may be a part of an experiment. The user sees the innermost one.
package activity
