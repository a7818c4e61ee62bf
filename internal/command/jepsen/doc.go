// Package jepsen judges a history that another program wrote in Jepsen's format, as EDN or JSON. See docs/guides/histories.md.
//
// The order of the entries in the file is the order of time, as in Jepsen's own checkers, unless their times contradict it. A model
// converts operations for one of the checkers that also judge the harness's own runs. What a file may mean in two ways is judged in
// both, and is an error if the verdicts differ.
package jepsen
