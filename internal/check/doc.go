// Package check is what all checks have in common: the recorded [Run], a [Check], the [Result] that it reports to, and the [Finding].
//
//   - pass: the check observed what it judges, and found nothing wrong.
//   - fail: the system broke the property. The finding is a proof; each check accepts everything that a correct system may do.
//   - unknown: the run does not show enough. If the system or the load cannot provide the evidence at all, the verdict is [NotObserved].
//
// A check is a pure function of the run, so a stored run can be judged again on any machine. [Responses] and [Load] apply to every
// system. The other checks are in the packages below this one.
package check
