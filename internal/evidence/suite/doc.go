// Package suite tells what the failure of a user's test suite means. It starts no process.
//
// A [Try] is one run of the suite: the tests that failed, and how its requests ended. A [Study] has the tries of some experiments: on the
// calm system, after an interrupted try, and while one service is slow or away. A try under faults is compared with those.
package suite
