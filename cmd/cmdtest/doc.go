// Package cmdtest gives tests the programs that they start: those of this project, the go command, and Python.
// It also counts how often such tests blame a busy host.
package cmdtest
