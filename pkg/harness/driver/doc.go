// Package driver returns the built-in driver that a system file names.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of the packages below [whitewater/internal/driver].
package driver
