// Package export writes a run for other tools.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/export].
package export
