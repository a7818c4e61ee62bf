// Package diskfault injects disk faults and power losses into any program.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/instrument/disk].
package diskfault
