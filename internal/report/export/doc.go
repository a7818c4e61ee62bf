// Package export writes a run for other tools.
//
//   - [WriteTrace] writes a run in the Trace Event Format, which Perfetto shows.
//   - [Histories] converts what the clients did to histories for Jepsen's checkers and elle-cli. [History.Write] writes one as EDN.
//
// In a history, each value is replaced by the id (in history.jsonl) of the operation that wrote it. So every value is unique, as the
// checkers require, and an operation can be found in the run.
package export
