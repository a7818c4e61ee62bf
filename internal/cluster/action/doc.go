// Package action makes a call of a system file, once or until it succeeds, and evaluates its answer. A call is an HTTP request, a command, or a
// text that the driver sends. Actions, the setup of a cluster, and the tests for readiness and status all consist of calls.
package action
