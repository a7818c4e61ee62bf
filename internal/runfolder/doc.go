// Package runfolder owns the files of one run. The runner writes them, and everything else reads them: every verdict and every report is
// made from the folder alone.
//
//	manifest.json   format version, seed, command, and the versions of the programs
//	system.yaml     the system as it ran, with --program and --arg
//	plan.yaml       the scenario as it ran, with --set, --must-fail and the system's time limits
//	scenario.yaml   the scenario as it was written
//	journal.jsonl   what the runner did and noticed, as it happened: [Journal]
//	history.jsonl   the operations of the clients
//	commands.jsonl  what the user's test commands did: [Commands]; clients/ has their output
//	samples.jsonl   metrics of the nodes and the proxy
//	rule-samples.jsonl  the series that the rules of the system file name
//	states.jsonl    the distinct states of the cluster: [Folder.States]
//	points.json     the file operations that the nodes have made: [Point]
//	printed.jsonl   when the nodes' output grew: [Printed]
//	result.json     the verdict: [Result]
//
// [Create] begins a folder and [Open] reads one, also while it is being written or after the harness was killed. Releases before format 1
// wrote no manifest and no journal; Open rebuilds both from their result.json.
package runfolder
