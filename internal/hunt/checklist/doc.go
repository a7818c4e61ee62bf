// Package checklist lists the distinct faults of a system of services, and writes the steps that make each. Package listdriver tries them.
//
// Two faults are the same if they leave the same behind. So the list has a few faults for each effect, each service and each link, and
// only one for all statements inside of a transaction. It knows nothing about particular systems or bugs, and does not depend on a seed.
//
//	survey.go  learns the effects from the requests of a run
//	list.go    turns them into items, of the kinds in kind.go
//	sites.go   says within which calls of the suite an item is tried
//	order.go   says which items can share a round
//	steps.go   writes the steps of an item
package checklist
