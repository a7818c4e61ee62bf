// Package suite tells what the failure of a user's test suite means. It starts no process.
//
// A [Try] is one run of the suite: the tests that failed, and how its requests ended. A [Reader] takes the failures from the runner's
// report, or else from its output. A [Study] has the tries of some experiments: on the calm system, after an interrupted try, and while
// a service is slow or away. A failure under faults is compared with those, and with its [Control]. [SameMessage] compares what a test says.
package suite
