// Package known reads the list of findings that a team has accepted, matches failures against it, and writes entries for new ones.
// Faults and failures have names that stay the same from run to run, so one list serves scenarios, hunts and checklists.
package known
