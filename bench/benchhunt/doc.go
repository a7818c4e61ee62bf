// Command benchhunt measures how soon `harness hunt` finds bugs. `make bench-hunt` runs it from the root of the repository.
//
// A cell is one hunt: a row, a bug or system, and a seed. The rows are measured one after the other:
//
//	planted   each bug of found/planted/bugs.txt, for 3 minutes
//	fixed     the same with --strategy fixed, beside planted
//	shrunk    the same with shrinking
//	known     known bugs of released programs, for 15 minutes; then the fixed release for as long as the bug took, at least 5 minutes
//	sound     systems that must not fail, for 30 minutes, with the first seed
//	current   current releases besides etcd's, for 30 minutes, with the first seed and with shrinking
//
// A failure of a released program need not be the known bug. A person must compare its cause and summary with the bug's report.
//
// Out: one line for each finished cell in results.jsonl, and Markdown tables on stdout. A finished cell is not run again, also if its
// limit was shorter: use another --out for that. An interrupted cell starts anew. Of each failure, only the scenarios, the reports and
// the nodes' output are kept.
//
// The exit code is 0 also if bugs are missed or programs are missing, and 1 if a hunt could not be finished.
package main
