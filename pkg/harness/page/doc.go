// Package page writes the report of a run as one HTML file.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/page].
package page
