// Package report prints the results of runs.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/terminal].
package report
