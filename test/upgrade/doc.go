// Package upgrade tests that today's programs work with what the releases stored, and beside their nodes. It has only tests.
//
// testdata/RELEASE holds files that a release's own programs wrote, and in said.json what they said about them. The tests that
// read these files are part of make test. The tests that run a release build it from the history of the repository, and need the
// flag -releases:
//
//	make upgrade-test
//
// The flag -newest limits TestRolling to the newest release. TestResults always uses only that release. The flag -older runs the rest.
//
// To add a release, list it in releases_test.go, and let it write its folder:
//
//	go test ./test/upgrade -run TestWrite -write RELEASE
//
// Add a packed folder of one of its hunts as hunt.zip, and some of its runs to package runfoldertest. If it has changed the format of
// checklists or of known findings, add those too, as in checklist_test.go.
// Empty the list of corrections in results_test.go, which compares today's harness with the last release.
//
// Never write a folder again or edit it to make a test pass: users have such files.
package upgrade
