// Package campaign makes many runs of one system on all cores, within the user's time, and records them in a folder. A checklist and a hunt
// each give it their [Work]. The runs pause while package findings works on a failure.
//
// The packages below this one serve both: repertoire says which faults they may use. Only listed, memory and blindspot are about checklists
// alone. They are here because the folder stores their types, and sums them up in its verdict.
package campaign
