// Package assets holds the scripts of the report.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/page/assets].
package assets
