// Package survey learns from the requests of a run which distinct faults a system of services has.
//
// Two faults are the same if they leave the same behind. So the list has a few faults for each effect, each service and each link, and
// only one for all statements inside of a transaction. It knows nothing about particular systems or bugs, and does not depend on a seed.
package survey
