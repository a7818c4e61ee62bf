package repertoire

import (
	"time"

	"whitewater/internal/network/request"
)

const (
	// UsualTimeout is taken for a caller that no run has seen to give up.
	UsualTimeout = time.Second
	// Retries is how long a loss lasts that is meant to outlast quick retries.
	Retries = 300 * time.Millisecond
	// AllIdle is how long an action lasts that is meant for all connections which are idle now.
	AllIdle = 20 * time.Millisecond
)

// UsualLength returns how long an action lasts for a caller with some timeout; 0: it hits once.
func UsualLength(action request.Action, timeout time.Duration) time.Duration {
	switch {
	case action.Is(request.CloseIdle, request.ResetIdle):
		return AllIdle
	case action.Is(request.Lose, request.Refuse, request.Throttle):
		return Retries
	case action.Is(request.Hold, request.HoldReply): // others can overtake it, and the caller still waits
		return min(timeout, UsualTimeout) * 6 / 10
	case action.Is(request.Late, request.LateReply):
		return 2*timeout + time.Second
	case action.Kills():
		return 10 * time.Millisecond
	case action == request.PauseCaller: // leases are seldom known, but they are mostly a few times as long as the timeouts of requests
		return min(3*max(timeout, UsualTimeout), 35*time.Second)
	case action == request.PauseCallee:
		return timeout * 3 / 2
	}
	return 0
}
