package request

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
)

// Moment is a point at which a fault can still stop a request or its reply, or at which a connection is idle after a request.
type Moment struct {
	Kind
	Formerly   Names  // its names in earlier releases, and FirstName
	FirstName  string // the one that it had before [Pending.Rename]; "": it has had no other
	IsSecond   bool   // the request has had a moment in an earlier segment, with the names of Formerly
	Connection int
	Sent       int64
	Call       int64  // see [Record]
	CallName   string // of that call
	Writes     Names  // see [Step.Writes]; empty at a reply that shows that nothing has changed
	Reply      bool
	Empty      bool          // the reply has the status Empty
	Idle       time.Duration // for how long neither side has sent anything; 0: a request or a reply passes now
	Offset     int           // bytes of the segment that precede a message without a reply; they still arrive
	Cut        int           // bytes of the segment that still arrive if the reply is cut short; 0: that is not possible here
	OnlyCut    bool          // the reply has its moment for all other actions in another segment
	Answerer
	Refuser
}

// Names is a list of names. It is a text, so that moments can be compared.
type Names string

// NamesOf returns the list of some names, of which none has a line break.
func NamesOf(all []string) Names { return Names(strings.Join(all, "\n")) }

// All returns the names.
func (n Names) All() []string {
	if n == "" {
		return nil
	}
	return strings.Split(string(n), "\n")
}

// Has reports whether a name is in the list.
func (n Names) Has(name string) bool {
	for one := range strings.SplitSeq(string(n), "\n") {
		if one == name {
			return true
		}
	}
	return false
}

// With adds a name to a sorted list, unless the name is empty or the list is full.
func (n Names) With(name string) Names {
	const most = 32
	if n == "" {
		return Names(name)
	}
	if name == "" || n.Has(name) || strings.Count(string(n), "\n")+1 >= most {
		return n
	}
	all := append(n.All(), name)
	slices.Sort(all)
	return NamesOf(all)
}

// LongIdle is how long a connection under load is idle if it is a spare one of a pool, or only listens.
const LongIdle = time.Second

// ShortestTimeout is the least time for which a caller is taken to wait. One that sends a further request earlier shares its connection.
const ShortestTimeout = 300 * time.Millisecond

// AnyName is the name of an [Aim] at any idle connection.
const AnyName = "*"

// Aim is one action at one kind of request between two services.
type Aim struct {
	From       string `json:"from"`
	To         string `json:"to"`
	Name       string `json:"name"`
	Then       Action `json:"then"`
	Empty      bool   `json:"empty,omitempty"`   // at a reply that has found nothing
	Resting    bool   `json:"resting,omitempty"` // at a connection that has been idle for LongIdle
	FirstStart bool   `json:"first_start,omitempty"`
	Times      int    `json:"times,omitempty"` // at up to so many requests in a row
}

// Hit is the request at which a fault has acted. Its [Record] has the same Connection and Sent.
type Hit struct {
	Aim
	Caller     string        `json:"caller"` // the nodes
	Callee     string        `json:"callee"`
	Connection int           `json:"connection"`
	Sent       int64         `json:"sent"`
	Call       int64         `json:"call,omitempty"` // see [Record]
	CallName   string        `json:"call_name,omitempty"`
	Rule       int           `json:"rule"`              // its position in the list of its step, from 0
	GaveUp     time.Duration `json:"gave_up,omitempty"` // after this time the caller no longer waited for something late
	Others     int           `json:"others,omitempty"`  // further requests that have ended with the connection
}

// String is that of the [Aim], with what else the fault has done.
func (h Hit) String() string {
	if h.Others == 0 {
		return h.Aim.String()
	}
	return fmt.Sprintf("%s, and %s ended with its connection", h.Aim, plural.Count(h.Others, "more request"))
}

// String says what has happened, as in "the reply to `POST /charges` from worker to pay was lost".
func (a Aim) String() string {
	text := map[Action]string{
		Lose:        "NAME from CALLER to CALLEE was lost",
		LoseReply:   "the reply to NAME from CALLER to CALLEE was lost",
		Refuse:      "NAME from CALLER to CALLEE was answered with an error",
		Close:       "the connection from CALLER to CALLEE was closed before NAME arrived",
		CloseReply:  "the connection from CALLER to CALLEE was closed before the reply to NAME",
		CutReply:    "the reply to NAME from CALLER to CALLEE was cut short",
		Throttle:    "NAME from CALLER to CALLEE was turned away by a rate limit",
		Abort:       "NAME from CALLER to CALLEE was aborted by a conflict of transactions",
		CloseIdle:   "a connection from CALLER to CALLEE was closed while it was idle",
		ResetIdle:   "a connection from CALLER to CALLEE was reset while it was idle",
		Forget:      "a connection from CALLER to CALLEE was forgotten while it was idle",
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
	if a.Then.WhileIdle() && a.Name != AnyName {
		text += " after NAME"
	}
	if a.Times > 1 {
		text += fmt.Sprintf(" up to %d times in a row", a.Times)
	}
	if a.FirstStart {
		text += " in the first start"
	}
	return strings.NewReplacer("NAME", "`"+a.Name+"`", "CALLER", a.From, "CALLEE", a.To).Replace(text)
}
