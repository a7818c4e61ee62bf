// Package shrink reduces a plan that has failed to the fewest faults, settings, clients and seconds that fail in the same way.
//
// Real runs do not repeat exactly, so a smaller plan usually fails less often. Therefore each candidate repeats its steps for a fixed
// time: one with a fifth of the faults gets five times the rounds. A candidate counts only after it has failed twice. In the end the time
// is raised until the plan fails in most runs, which costs little, because a run ends at its first failure.
//
// A plan with rounds first loses all that the failure does not need: see rounds.go.
//
// It removes faults first, and begins with the guess that only those just before the failure matter. The faults that stay keep their waits,
// and aim at the same roles. Among plans with at most four faults, one that fails soon is preferred to one that is smaller. Faults get half
// of the time, or four fifths while more than four are left. Settings, clients and seconds get the rest.
//
// A plan of faults at requests has too many for guesses, and repeats better. It keeps the entries that have hit, and loses halves of them
// after a single failure: see entries.go and requests.go. In other plans, services.go puts a service in place of all nodes.
//
// Ten more runs measure the result, even if the time is over. If fewer than eight fail with the same cause and time is left, the steps are
// repeated for longer. A stuck cluster must not use up the time, so a run counts as passed once it has outlasted its repetition by twice
// the duration of the run that found the failure, and by at least 15 s.
//
// candidate.go has the forms of a plan, episodes.go the choices of its faults, and remainder.go the steps that each choice leaves.
// guesses.go searches among these choices, and shrink.go has what follows. runs.go makes the runs.
package shrink
