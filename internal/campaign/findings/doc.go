// Package findings keeps the failures of a checklist or a hunt. It groups them by their cause (failure.go), and gives the first of each
// cause its control runs (control.go) and its smallest scenario (shrinking.go). It knows nothing about particular bugs.
package findings
