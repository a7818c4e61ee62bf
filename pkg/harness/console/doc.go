// Package console serves a live page of a running cluster.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/console].
package console
