// Package app has the parts of a run that test an application: services under the user's own commands or suite.
//
//	Commands   sets the test commands up on the cluster, and lets faults last until the suite has met them
//	Quiet      fits the quiet periods that the commands ask for into the timeline
//	Steady     watches the services, and waits for their steady state
//	Settling   knows how long the system may take to notice a forgotten connection
//	Timeouts   lets the system's longest time-out pass before a check counts as failed
//	Study      makes the experiments that show how a suite fails by itself
//
// The runner calls them in the order of its phases, from the goroutine of the run. They get its [Setting], and a few functions of it.
package app
