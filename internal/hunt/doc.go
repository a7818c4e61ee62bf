// Package hunt searches for failures of a system: it draws plans (package draw), runs and judges them on all cores, groups the failures by
// their cause, and reduces the first of each cause (package shrink). Package huntfolder has what it records. docs/guides/hunt.md is the manual.
//
// A hunt of services begins with their checklist (packages survey and listdriver; list*.go). The command "checklist" ends with it.
//
// The hunt knows nothing about particular bugs.
package hunt
