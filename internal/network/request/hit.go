package request

import (
	"strings"
	"time"
)

// Moment is a point at which a fault can still stop a request or its reply.
type Moment struct {
	Kind
	Formerly   []string // its names in earlier releases
	Connection int
	Sent       int64
	Reply      bool
	Empty      bool // the reply has the status Empty
	Refuser
}

// Aim is one action at one kind of request between two services.
type Aim struct {
	From       string `json:"from"`
	To         string `json:"to"`
	Name       string `json:"name"`
	Then       Action `json:"then"`
	Empty      bool   `json:"empty,omitempty"` // at a reply that has found nothing
	FirstStart bool   `json:"first_start,omitempty"`
}

// Hit is the request at which a fault has acted. Its [Record] has the same Connection and Sent.
type Hit struct {
	Aim
	Caller     string        `json:"caller"` // the nodes
	Callee     string        `json:"callee"`
	Connection int           `json:"connection"`
	Sent       int64         `json:"sent"`
	Rule       int           `json:"rule"`              // its position in the list of its step, from 0
	GaveUp     time.Duration `json:"gave_up,omitempty"` // after this time the caller no longer waited for something late
}

// String says what has happened, as in "the reply to `POST /charges` from worker to pay was lost".
func (a Aim) String() string {
	text := map[Action]string{
		Lose:        "NAME from CALLER to CALLEE was lost",
		LoseReply:   "the reply to NAME from CALLER to CALLEE was lost",
		Refuse:      "NAME from CALLER to CALLEE was answered with an error",
		Hold:        "NAME from CALLER to CALLEE was held",
		HoldReply:   "the reply to NAME from CALLER to CALLEE was held",
		Late:        "NAME from CALLER to CALLEE arrived late",
		LateReply:   "the reply to NAME from CALLER to CALLEE came late",
		LeaveDead:   "the connection of NAME from CALLER to CALLEE went dead",
		KillCaller:  "CALLER was killed at the reply to its NAME to CALLEE",
		KillCallee:  "CALLEE was killed before its reply to NAME from CALLER",
		PauseCaller: "CALLER was paused at the reply to its NAME to CALLEE",
		PauseCallee: "CALLEE was paused as NAME from CALLER arrived",
	}[a.Then]
	if a.FirstStart {
		text += " in the first start"
	}
	return strings.NewReplacer("NAME", "`"+a.Name+"`", "CALLER", a.From, "CALLEE", a.To).Replace(text)
}
