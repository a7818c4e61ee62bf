// Package check judges recorded runs: did the cluster keep the promises of Raft and of its key-value store?
//
// A new user needs it only to compare the [Verdict] of a result. Its types are aliases of [whitewater/internal/check].
//
// [Judge] takes a [Run], which holds everything recorded about one run of a scenario: the clients' history, the nodes' event logs,
// samples of their metrics, what the proxy saw, the faults and the final logs. It returns one [Finding] for each [Check] that applies to
// the run; see [All] and [Keyless].
//
//   - pass: the check observed what it judges, and found nothing wrong.
//   - fail: the cluster broke the property. The finding is a proof; each check accepts everything that a correct system may do.
//   - unknown: the run does not show enough. If the system or the load cannot provide the evidence at all, the verdict is [NotObserved]
//     instead.
//
// A check is a pure function of the run, so a stored run can be judged again on any machine.
package check
