package request

import "slices"

// Action is what a fault does to one request.
type Action string

// The actions. A loss resets the connection, and a close ends it cleanly, as a proxy does. What is late waits until the caller has given
// up, and what is held waits for a fixed time.
const (
	Lose        Action = "lose"
	LoseReply   Action = "lose-reply"
	Close       Action = "close"
	CloseReply  Action = "close-reply"
	CutReply    Action = "cut-reply" // the caller gets a part of the reply, and then a clean end
	Refuse      Action = "error"     // the callee gets nothing, and the caller an error that the callee could have sent
	Throttle    Action = "throttle"  // likewise, and the error says that the caller asks too often
	Abort       Action = "abort"     // the callee gives the transaction up, as after a deadlock; the connection goes on
	Hold        Action = "hold"
	HoldReply   Action = "hold-reply"
	Late        Action = "late"
	LateReply   Action = "late-reply"
	LeaveDead   Action = "dead" // the callee's end of the connection vanishes with the reply
	KillCaller  Action = "kill-caller"
	KillCallee  Action = "kill-callee"
	PauseCaller Action = "pause-caller"
	PauseCallee Action = "pause-callee"

	// These act on a connection while it is idle.
	CloseIdle Action = "close-idle"
	ResetIdle Action = "reset-idle"
	Forget    Action = "forget" // its packets vanish for good, as when a NAT has dropped it from its table
)

// Actions returns all actions.
func Actions() []Action {
	return []Action{
		Lose, LoseReply, Close, CloseReply, CutReply, Refuse, Throttle, Abort, Hold, HoldReply, Late, LateReply, LeaveDead,
		KillCaller, KillCallee, PauseCaller, PauseCallee, CloseIdle, ResetIdle, Forget,
	}
}

// Errors returns the actions that answer in the callee's name. Not every request allows them: see [Parser].
func Errors() []Action { return []Action{Refuse, Throttle, Abort} }

// Is reports whether the action is one of some.
func (a Action) Is(some ...Action) bool { return slices.Contains(some, a) }

// AtReply reports whether the action waits until the callee has done its work.
func (a Action) AtReply() bool {
	return a.Is(LoseReply, CloseReply, CutReply, HoldReply, LateReply, LeaveDead, KillCaller, KillCallee, PauseCaller)
}

// WhileIdle reports whether the action waits until a connection is idle. One that waits for neither acts before the callee has the whole request.
func (a Action) WhileIdle() bool { return a.Is(CloseIdle, ResetIdle, Forget) }

// Answers reports whether the action is one of [Errors].
func (a Action) Answers() bool { return a.Is(Errors()...) }

// Fails reports whether the caller learns at once that its request has failed, and the callee has not done the work.
func (a Action) Fails() bool { return a.Is(Lose, Close) || a.Answers() }

// Breaks reports whether the action is done at once. All of these but Abort end the connection.
func (a Action) Breaks() bool {
	return a.Fails() || a.Is(LoseReply, CloseReply, CutReply, LeaveDead, CloseIdle, ResetIdle)
}

// CanRepeat reports whether the action can hit many requests in a row.
func (a Action) CanRepeat() bool { return a.Breaks() && !a.WhileIdle() }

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

// Clean returns the action of a control: the caller gets no reply either, but the callee does no work. It returns false for an
// action that leaves no work half done.
func (a Action) Clean() (Action, bool) {
	if a == CloseReply {
		return Close, true
	}
	return Lose, a.AtReply() || a.Is(Late, Hold)
}
