package request

import "slices"

// Action is what a fault does to one request.
type Action string

// The actions. A loss resets the connection. What is late waits until the caller has given up, and what is held waits for a fixed time.
const (
	Lose        Action = "lose"
	LoseReply   Action = "lose-reply"
	Refuse      Action = "error"    // the callee gets nothing, and the caller an error that the callee could have sent
	Throttle    Action = "throttle" // likewise, and the error says that the caller asks too often
	Abort       Action = "abort"    // the callee gives the transaction up, as after a deadlock; the connection goes on
	Hold        Action = "hold"
	HoldReply   Action = "hold-reply"
	Late        Action = "late"
	LateReply   Action = "late-reply"
	LeaveDead   Action = "dead" // the callee's end of the connection vanishes with the reply
	KillCaller  Action = "kill-caller"
	KillCallee  Action = "kill-callee"
	PauseCaller Action = "pause-caller"
	PauseCallee Action = "pause-callee"
)

// Actions returns all actions.
func Actions() []Action {
	return []Action{Lose, LoseReply, Refuse, Hold, HoldReply, Late, LateReply, LeaveDead, KillCaller, KillCallee, PauseCaller, PauseCallee}
}

// Is reports whether the action is one of some.
func (a Action) Is(some ...Action) bool { return slices.Contains(some, a) }

// AtReply reports whether the action waits until the callee has done its work. The others act before it has the whole request.
func (a Action) AtReply() bool { return !a.Is(Lose, Refuse, Hold, Late, PauseCallee) }

// Breaks reports whether the action ends the connection at once.
func (a Action) Breaks() bool { return a.Is(Lose, LoseReply, Refuse, LeaveDead) }

// Kills reports whether the action ends a node's processes.
func (a Action) Kills() bool { return a.Is(KillCaller, KillCallee) }

// Halts reports whether the action kills or pauses a node.
func (a Action) Halts() bool { return a.Kills() || a.Is(PauseCaller, PauseCallee) }

// Victim returns the side that the action halts.
func (a Action) Victim(caller, callee string) string {
	if a.Is(KillCallee, PauseCallee) {
		return callee
	}
	return caller
}
