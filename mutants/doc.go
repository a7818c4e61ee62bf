// Package mutants holds the bugs that can be planted into Whitewater to prove that its checks catch them.
//
// Each text file in this folder is one bug, named after the file. It says what goes wrong and which real systems had the
// bug. The changes that plant it follow, in the form of a diff:
//
//	--- pkg/raft/protocol/vote.go
//	- n.hard.VotedFor != from {
//	+ n.hard.VotedFor != from && !mutants.Is("vote-twice") {
//
// Lines with "- " are removed, lines with "+ " are added, and lines that begin with two spaces stay. The removed and
// staying lines together must occur exactly once in the file; the first may begin in the middle of a line, and the last may
// end there. An empty line begins the next change. If the source changes and a text no longer fits, go test ./mutants says where.
//
// The source in pkg/ and cmd/ contains none of this. The program in overlay/ applies all changes to copies and runs the go
// command on them:
//
//	go run ./mutants/overlay build -o bin/raftnode-mutants ./cmd/raftnode
//	go run ./mutants/overlay test ./pkg/raft/protocol -run Mutants
//
// The result contains every bug, and none is active until [Choose] names one. raftnode gets the flag --mutant for that.
// Only changed source and tests import this package.
package mutants
