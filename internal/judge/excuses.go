package judge

import (
	"whitewater/internal/check"
)

// Excuse is a reason why a failure may not be a bug.
type Excuse struct {
	Name    string
	Classes []check.Class
	Sources []check.Source // none: all
	Result  check.Verdict
	When    string // for the manual: what happened, and for which nodes and time it counts

	held func(check.Finding) []trouble
}

// trouble says where and when an excuse held.
type trouble struct {
	node  string // "": all
	spans []span
	why   string // ends the summary of a failure
}

// Names of excuses that other code asks for.
const (
	excuseCPU         = "busy-host"
	excuseCPUMetric   = "busy-host-metric"
	excuseAccepted    = "only-accepted"
	excuseDependency  = "lost-dependency"
	excuseDisk        = "failed-disk"
	excuseFlaky       = "flaky-suite"
	excuseUnnoticed   = "not-yet-noticed"
	excusePrinted     = "only-printed"
	excuseLeftovers   = "leftovers"
	excusePower       = "shared-power"
	excuseNeverServed = "never-served"
	excuseNeverRead   = "never-read"
)

// Excuses describes every excuse. A failure gets the first that applies.
func Excuses() []Excuse { return new(judgment).excuses() }

// excuses returns the table. Each row names the part of the judgment that knows where and when the excuse held.
func (j *judgment) excuses() []Excuse {
	type sources = []check.Source
	late, wrong := []check.Class{check.Liveness}, []check.Class{check.Safety}
	all := []check.Class{check.Safety, check.Crash, check.Liveness}
	tests := sources{check.Commands, check.Programs}
	return []Excuse{
		excuse("suite-as-load", wrong, sources{check.Commands}, check.Allowed, j.suite.suiteAsLoad,
			"The suite failed while it was the load, and no test got a [wrong result](../guides/suite.md#wrong-results). A failure that no error explains gives a warning."),
		excuse("not-repeated", wrong, sources{check.Commands}, check.Unknown, j.suite.notRepeated,
			"A test got a wrong result under faults, but repeats of the scenario did not confirm it, or it may have found its own old data."),
		excuse("expired-in-skip", all, tests, check.Allowed, j.tries.expiredInSkip,
			"A final check passed, and failed only after time was fast-forwarded for another check. Its data has probably expired."),
		excuse("lost-evidence", all, tests, check.Unknown, j.tries.lostEvidence,
			"A [final check](../concepts/steady-state.md#final-checks) both failed and passed, but it had deleted data, or its data may have expired. "+
				"Or the check could not be retried, and began while the system still had time to notice a [forgotten connection](../guides/request-faults.md#idle-connections), "+
				"or to catch up after a dead one, unless it never did."),
		excuse("tried-again", all, tests, check.Allowed, j.tries.triedAgain,
			"The suite or a final check failed while the system still had time to recover. The last retry decides."),
		excuse(excuseUnnoticed, []check.Class{check.Safety, check.Liveness}, sources{check.Commands, check.Harness}, check.Allowed, j.tries.notYetNoticed,
			"The recovery or a final check failed while a caller still waited on a dead or forgotten connection, and the file has neither `recovery` nor `longest_timeout`."),
		excuse(excuseFlaky, wrong, sources{check.Commands}, check.Allowed, j.suite.flakySuite,
			"After the faults, the suite passed several times. It also failed, but in the same way and about as often as without faults."),
		excuse(excuseLeftovers, wrong, sources{check.Commands}, check.Allowed, j.suite.leftovers,
			"After the faults, at most a tenth of the tests failed, each just as it does on [the data of an interrupted run](../guides/suite.md#tests-that-leave-data-behind). All others passed."),
		excuse("suite-itself", wrong, sources{check.Commands}, check.Unknown, j.suite.suiteItself,
			"[Calibration](../guides/suite.md#calibration) was cancelled, or showed that the suite is not idempotent or is too flaky to judge. Or it did not rule out that the suite has used up a rate limit."),
		excuse("hung-command", late, sources{check.Commands}, check.Unknown, j.tries.hungCommand,
			"A test command was killed at its time limit. A final check still fails if the steady state never came back. So does the suite after an attempt, if a call twice got no reply within a stated `recovery`."),
		excuse(excuseShortWatch, []check.Class{check.Crash, check.Liveness}, nil, check.Unknown, j.steady.shortWatch,
			"A service exited with code 0, or stopped polling without any error. The harness has never observed this service for that long without faults, so that may be normal."),
		excuse("out-of-memory", all, nil, check.Unknown, j.host.outOfMemory,
			"The kernel killed a node for lack of memory. This covers that exit, timeouts until the node is back, and later wrong answers of a `volatile` system."),
		excuse(excuseDisk, []check.Class{check.Safety, check.Crash}, sources{check.Programs}, check.Allowed, j.disks.failedDisk,
			"A fault made a call of this node fail, or damaged its files. It applies from then until the disk is healed, and for an exit for the time of `recovery` more. "+
				"A failed call covers a false assertion only if the node exits at once. A slow disk covers nothing, and no disk covers a sanitizer's report."),
		excuse("disturbed-start", []check.Class{check.Crash}, sources{check.Programs}, check.Allowed, j.starts.retriedStart,
			"A service exited during its startup because a fault broke a request, a connection or a DNS lookup, and was restarted. This covers that exit, but no sanitizer's report."),
		excuse(excuseDependency, []check.Class{check.Crash}, sources{check.Programs}, check.Allowed, j.exits.lostDependency,
			"A service panicked with the [error of a call](../reference/checks.md#crashes), during the start or after a fault of something else. It lived on, or `restart` started it again."),
		excuse(excusePrinted, []check.Class{check.Crash}, sources{check.Programs}, check.Allowed, j.output.onlyPrinted,
			"A service printed a line that begins with `panic:` or `fatal error:`, but Go's runtime printed no stack for it. This covers no line of `output.fail`, and a bare `panic:` only with `restart`."),
		excuse(excusePower, late, sources{check.Harness}, check.Unknown, j.problems.sharedPower,
			"When this wait ran out, a node was down only because it shares a volume with one that lost power. This covers no failed restart."),
		excuse("unmatched-status", late, sources{check.Harness}, check.Unknown, j.problems.unmatchedStatus,
			"Until this wait, `status` had never shown a leader or a commit, or it had shown several leaders before any fault."),
		excuse("changing-members", late, sources{check.Harness}, check.Unknown, j.problems.changingMembers,
			"A membership change that the hunt had generated was unfinished during this wait, so a majority may have been missing."),
		excuse("no-promised-time", late, sources{check.Harness}, check.Unknown, j.problems.noPromisedTime,
			"The system was late, but no file [sets a time limit](../concepts/verdicts.md#timeouts) for this wait."),
		excuse("instruments", all, nil, check.Unknown, j.instruments.differentLinux,
			"A program used a feature of Linux that the instrumentation cannot imitate, or the tracer ended. This covers all later failures."),
		excuse("missed-server", all, nil, check.Unknown, j.reach.missedServer,
			"A node answered while it was paused or dead, so the fault missed the server. This covers all later failures."),
		excuse("full-host-disk", all, nil, check.Unknown, j.host.fullHostDisk,
			"Less than 256 MiB were free under `--out`. If the disk was full, it applies until the end of the run. This covers no wrong answer."),
		excuse("taken-port", []check.Class{check.Crash, check.Liveness}, nil, check.Unknown, j.host.takenPort,
			"Another program took a node's port. This covers that exit, and timeouts until the node is back."),
		excuse("missing-name", []check.Class{check.Crash, check.Liveness}, nil, check.Unknown, j.starts.hinderedStart,
			"In a scenario with `best_effort`, a service without a `restart` policy was started and exited while a fault disturbed its look-ups or connections, or kept another service from working. "+
				"This covers that exit and timeouts until the next start, but no failed assertion or runtime error."),
		excuse("late-disk-exit", late, nil, check.Unknown, j.disks.lateDiskExit,
			"A node exited after a disk error, but too late for `heal` to restart it. This covers timeouts until the next start."),
		excuse("bypassed-fault", all, nil, check.Unknown, j.reach.bypassedFault,
			"The nodes had a way around a network fault. This covers only waits that overlap that fault, and later steps."),
		excuse("clients-cut-off", late, nil, check.Unknown, j.problems.clientsCutOff,
			"A network fault hit the clients during a wait that needs their requests."),
		excuse("dropped-packets", late, nil, check.Unknown, j.host.droppedPackets,
			"The harness could not forward the packets between the nodes fast enough."),
		excuse(excuseCPU, late, nil, check.Unknown, j.cpu.busyHost,
			"The harness or a node was starved of CPU. That can cause an election, so it applies until one could have ended."),
		excuse(excuseCPUMetric, wrong, sources{check.Metrics}, check.Unknown, j.cpu.busyHostMetric,
			"A metric rule was broken only while the harness or a node was starved of CPU."),
		excuse("stalled-tracer", []check.Class{check.Crash, check.Liveness}, nil, check.Unknown, j.instruments.stalledTracer,
			"The tracer of a node stood still. It applies until an election could have ended, and for a crash a second longer."),
		excuse(excuseAccepted, all, sources{check.Answers}, check.Unknown, restsOnAccepted,
			"The failure is gone if the writes that were answered with HTTP 202 may still have been pending."),
		excuse(excuseNeverServed, all, sources{check.Harness, check.Programs}, check.Unknown, j.file.neverServed,
			"The nodes were ready, but never served a request, so the system file may be wrong."),
		excuse(excuseNeverRead, all, sources{check.Answers, check.Harness}, check.Unknown, j.file.readsNeverWorked,
			"No read ever succeeded, which covers `final-reads`. Or, with `http` or `exec`, none ever returned a written value, which covers wrong answers."),
		excuse("lingering-port", []check.Class{check.Crash}, nil, check.Unknown, j.skips.lingeringPort,
			"A node found its address in use within a minute of real time after a fast-forward. Linux keeps closed connections for so long."),
		excuse(excuseStride, all, nil, check.Unknown, j.skips.mergedTicks,
			"Time was fast-forwarded in coarse steps, so timers fired late. Any later failure is unknown until a run with exact steps repeats it."),
	}
}

func excuse(name string, classes []check.Class, sources []check.Source, result check.Verdict, held func(check.Finding) []trouble, when string) Excuse {
	return Excuse{name, classes, sources, result, when, held}
}

// because returns the trouble of an excuse that the record ties to this very failure; nil if why is empty.
func because(why string) []trouble {
	if why == "" {
		return nil
	}
	return []trouble{{spans: always(), why: why}}
}

// canCause returns trouble of all nodes.
func canCause(what string, spans ...span) []trouble {
	return []trouble{{spans: spans, why: "but " + what + ", which can cause that"}}
}

// isWrongAnswer reports whether a failure is about what clients were told.
func isWrongAnswer(table check.Table, f check.Finding) bool {
	return f.Class == check.Safety && table.Row(f.Check).Source == check.Answers
}
