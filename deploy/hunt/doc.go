// Package hunt contains recipes that spread a hunt over many machines, and their tests. It has no Go code to import. README.md is the
// manual.
//
// Tests that start real servers do so in namespaces of their own. They run only with -engines: make slurm-test, make recipes-test.
package hunt
