// Package attempt records what one fault does to one run of the user's suite, and says what that means. It starts nothing: the runner asks
// it which run of the suite is needed next, and the judge asks it for the verdict.
//
// A call is a request that the suite sends. The requests of services that belong to no call are background work.
package attempt
