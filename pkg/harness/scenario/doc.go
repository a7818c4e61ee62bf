// Package scenario runs scenarios: YAML files that say which cluster to start, how to load it, what to do to it, and what must
// hold. docs/scenarios.md describes the format.
//
// [Parse] reads a file, or returns a [*yamlfile.Error] with every mistake in it. [Run] runs a scenario and returns a [Result]: the
// verdict, the findings behind it, and the faults with their effects.
//
// # Actions
//
// The timeline of a scenario is a list of steps, and each step has one action, such as kill or await. Each action has a type. The type
// contains the action's keys, checks them, and carries the action out. The function "actions" in action.go lists all types. To add an
// action, write its type and add a line to that list. The parser, the error messages and the table in docs/scenarios.md are derived
// from the list.
//
// Small actions share a file with others of the same subject:
//
//	process.go       kill, stop, start, restart, pause, resume and wipe nodes, and cut their power
//	load.go          pause, resume and pin clients, and fill the store
//	messagefault.go  add message faults, and release held messages
//
// # Phases of a run
//
//	start      start the processes, wait for the first leader
//	timeline   carry out the steps in order, under load
//	recover    end all faults, wait until every node has caught up, end the load
//	final      read every key, fetch the nodes' logs, stop the nodes
//	judge      run the checks of package check, set the verdict
//
// # Rules
//
//   - Random choices depend only on the seed and the position of the step.
//   - The run is unknown, not passed, if a fault had less effect than its step demands, or if there was too little load.
//   - A step can time out. The run fails if a correct cluster would have been in time, for example to elect a leader. Otherwise the run
//     is unknown.
//   - With expect_fail, the run passes only if one of the named checks fails.
//   - All processes have ended when Run returns.
package scenario
