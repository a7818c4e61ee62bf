// Package recording writes what a cluster does into the folder of a run. It injects no fault, and judges nothing.
//
//	Recorder   the journal, the log, the state of the run, and the states of the cluster
//	Gauge      how well this machine serves the run
//	Requests   the requests between the machines
//	Traffic    the messages that pass the proxy
//	Metrics    the metrics of the proxy and the nodes
//	Rules      the series that the rules of the system file name
//
// The runner decides when each begins and ends. The functions of this package write the files that need no state.
package recording
