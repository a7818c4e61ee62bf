// Package shrink reduces a plan that has failed to the fewest faults, settings, clients and seconds that fail in the same way.
//
// Real runs do not repeat exactly, so a smaller plan usually fails less often. Therefore each candidate repeats its steps for a fixed
// time: one with a fifth of the faults gets five times the rounds. A candidate counts only after it has failed twice. In the end the time
// is raised until the plan fails in most runs, which costs little, because a run ends at its first failure.
//
// candidate.go has the forms of a plan, episodes.go the choices of its faults, and remainder.go the steps that each choice leaves.
// guesses.go searches among these choices, and shrink.go has what follows. runs.go makes the runs.
package shrink
