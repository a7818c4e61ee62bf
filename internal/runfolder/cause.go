package runfolder

// CrashCause begins the cause of a crash.
const CrashCause = "crash: "

// Recurrence is what the repeats of a plan have shown about a doubt.
type Recurrence string

// The outcomes of repeats.
const (
	Recurs      Recurrence = "recurs"
	Noise       Recurrence = "noise"
	NotRepeated Recurrence = "not repeated" // it was known, or no time was left
)
