// Package runner carries out a plan on a real cluster, and records what happens in a run folder. It judges nothing: package judge makes
// the verdict from the folder.
//
// A run has four phases:
//
//	start      start the processes, wait for the steady state or a leader, run the first_ command, wait for the first operation
//	timeline   carry out the steps in order, under load
//	recover    end all faults, wait until the steady state is back and every node has caught up, end the load
//	final      make the final reads, run the last test commands, collect what the nodes show, stop them
//
// A run with machines is carried out by a child process, in namespaces of its own: see inchild.go. [Stand] makes only the start, for
// a cluster that stays up.
//
// This package has the order of a run. Its parts are below it: app for services under test commands, recording for the files, child for
// the child process, and activity for what the user waits for.
//
// All processes have ended when [Run] returns.
package runner
