package check

import "whitewater/internal/check"

type (
	// Run is everything recorded about one run of a scenario.
	Run = check.Run
	// Log is the durable log of a node.
	Log = check.Log
	// LogEntry is one entry of a Log.
	LogEntry = check.LogEntry
	// Expectations are the minimum numbers of successful operations.
	Expectations = check.Expectations
	// Limits bound the search for a linearization.
	Limits = check.Limits
	// Fault is one fault and the time in which it was active.
	Fault = check.Fault
	// Outage is the time in which one node of a fault cannot answer.
	Outage = check.Outage
	// Check judges one property.
	Check = check.Check
	// Finding is the result of one check.
	Finding = check.Finding
	// Place is where a failure happened.
	Place = check.Place
	// FileChange is what a power loss did to one file.
	FileChange = check.FileChange
	// Verdict is the outcome of a check, or of a whole run.
	Verdict = check.Verdict
	// Evidence is what a run can show. Values are combined with |.
	Evidence = check.Evidence
)

// The verdicts.
const (
	Pass        = check.Pass
	Fail        = check.Fail
	Unknown     = check.Unknown
	NotObserved = check.NotObserved
	Allowed     = check.Allowed
)

// Kinds of failures, for Finding.Kind. Checks define further ones.
const (
	KindCrash     = check.KindCrash
	KindLostWrite = check.KindLostWrite
	KindProperty  = check.KindProperty
	KindCommand   = check.KindCommand
	KindSetup     = check.KindSetup
	KindNoDisks   = check.KindNoDisks

	KindStaleRead      = check.KindStaleRead
	KindAppliedTwice   = check.KindAppliedTwice
	KindRefusedWrite   = check.KindRefusedWrite
	KindReplicasDiffer = check.KindReplicasDiffer
	KindUnwrittenValue = check.KindUnwrittenValue
)

// The kinds of evidence.
const (
	EventLog   = check.EventLog
	Leaders    = check.Leaders
	Applied    = check.Applied
	Clients    = check.Clients
	Heartbeats = check.Heartbeats
)

// Kinds of faults that the checks distinguish. Any other kind makes calls over its Links unreliable.
const (
	FaultPartition = check.FaultPartition
	FaultKill      = check.FaultKill
	FaultPower     = check.FaultPower
	FaultStop      = check.FaultStop
	FaultRestart   = check.FaultRestart
	FaultPause     = check.FaultPause
	FaultDisk      = check.FaultDisk
	FaultFailpoint = check.FaultFailpoint
	ThenStall      = check.ThenStall
	ThenError      = check.ThenError
	FaultDamage    = check.FaultDamage
	FaultClock     = check.FaultClock
	FaultDrift     = check.FaultDrift
)

// Directions of a partition.
const (
	DirectionBoth    = check.DirectionBoth
	DirectionCall    = check.DirectionCall
	DirectionPackets = check.DirectionPackets
)
