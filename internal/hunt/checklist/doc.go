// Package checklist lists the distinct faults of a system of services, and keeps track of those that were tried. It starts no run: package
// hunt does. docs/concepts/checklist.md is the manual.
//
// Two faults are the same if they leave the same behind. So the list has a few faults for each effect, each service and each link, and
// only one for all statements inside of a transaction. It knows nothing about particular systems or bugs, and does not depend on a seed.
//
//	survey.go  learns the effects from the requests of a run
//	list.go    turns them into items, of the kinds in kind.go
//	board.go   chooses the items of the next round, and narrows a failed round down to one
//	round.go   writes the steps of a round
package checklist
