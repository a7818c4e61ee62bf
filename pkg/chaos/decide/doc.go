// Package decide makes the proxy's random decisions.
//
// Deprecated: Use the packages random and stream.
package decide
