// Package view reads the folder of a run into one value.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/report/view].
package view
