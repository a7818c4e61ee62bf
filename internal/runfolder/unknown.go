package runfolder

import (
	"slices"

	"whitewater/internal/check"
)

// The two kinds of the verdict unknown, as result.json spells them.
const (
	NotTested = "not tested" // nothing went wrong, but a fault missed or a check could not look
	InDoubt   = "in doubt"   // something failed, and has an excuse
)

// IsDoubt reports whether a finding is a failure that an excuse has made unknown.
func IsDoubt(f check.Finding) bool { return f.Verdict == check.Unknown && f.Excuse != "" }

// KindOfUnknown returns [NotTested] or [InDoubt]; "" for a run that has passed or failed.
func KindOfUnknown(r Result) string {
	switch {
	case r.Verdict != check.Unknown:
		return ""
	case slices.ContainsFunc(r.Findings, IsDoubt) || r.Control.BlamesInstruments():
		return InDoubt
	}
	return NotTested
}

// AsWritten returns what result.json holds: a result, and its kind if it is unknown.
func AsWritten(r Result) any {
	return struct {
		Result
		Unknown string `json:"unknown,omitempty"`
	}{r, KindOfUnknown(r)}
}
