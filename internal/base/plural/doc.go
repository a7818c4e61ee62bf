// Package plural makes words agree with a number, so that no line says "1 elections".
//
// It imports nothing of this module, and all programs use it.
package plural
