// Package plan is a scenario as plain data: which cluster to start, how to load it, what to do to it, and what must hold.
// docs/reference/scenario-file.md describes the file format.
//
// [Parse] reads a file, and [Plan.Marshal] writes one. A plan can also be built in code from the values of packages fault and step;
// [Plan.Checked] then holds it to the same rules as a file. [Plan.Fit] returns the plan as it runs with one system.
//
// A step's random choices depend on the seed and on the step's id, not on its position. So removing one step leaves the choices of the
// others as they were.
package plan
