package protocol

// Deprecated: Use [ErrOtherDirectory].
var ErrForgotten = ErrOtherDirectory

// Deprecated: Use [StateProbe], [StateReplicate] and [StateSnapshot].
const (
	Probe     = StateProbe
	Replicate = StateReplicate
	Install   = StateSnapshot
)
