// Package consoletest starts a cluster with a console for tests.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/console/consoletest].
package consoletest
