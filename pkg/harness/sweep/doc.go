// Package sweep compares runs with different settings.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/sweep].
package sweep
