// Package trap chooses the requests at which faults act.
//
// A step arms a [Trap] with a [Set] of rules. The switch offers it each request and each reply, and gets a [Strike] for those that a rule
// chooses. The switch does what that means for the connection, and the step what it means for processes.
package trap
