// Package hunt searches for failures of a system with plans that it draws at random (package draw). A hunt of services first calls their
// checklist. Package campaign makes the runs of both. docs/guides/hunt.md is the manual.
package hunt
