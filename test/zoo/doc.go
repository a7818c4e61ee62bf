// Package zoo compares the harness's verdicts with those that are known by construction. It has only tests.
//
// The program in app is a small shop whose behaviour is a set of flags. A combination chooses these flags, the files that describe the shop,
// and one fault. Each combination is one run of the real harness.
//
//   - combination_test.go has the dimensions, and rules out the combinations that make no sense.
//   - oracle_test.go gives the right verdict of a combination.
//   - files_test.go writes its system file or compose file, its test commands and its scenario.
//   - rounds_test.go adds harmless rounds to a scenario.
//   - suites_test.go and connections_test.go have fixed lists: with a test suite, and with connections that are kept.
//   - cover_test.go chooses the combinations.
//   - zoo_test.go runs them.
//
// The fault abort needs transactions, so abort_test.go runs the program in bank on a real PostgreSQL.
// nodejs_test.go skips time in a real Node.js, and redis_test.go sends scripts to a real Redis.
// scripts_test.go has checks in shell, with expected and known failures.
// effects_test.go runs checklists on the program in desk, whose writes do not look like writes.
// servers_test.go and recovery_test.go have services with scenarios of their own.
// checklist_test.go runs checklists on the shop, and ticks_test.go on the program in till, whose bugs only an aimed fault shows.
// templates_test.go gives till load scripts, of which only the second template shows its bug.
// record_test.go records the attempts on till that package judge stores.
//
// reports_test.go gives till suites whose exit code hides what their report says, and routes whose status hides an error.
package zoo
