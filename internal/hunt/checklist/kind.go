package checklist

import "slices"

// Kind is a row of the table of faults. Folders store these names.
type Kind string

// The kinds.
const (
	Migration  Kind = "migration"   // a crash after an effect of the first start
	LostReply  Kind = "lost-reply"  // an effect is done, and its reply is lost
	NotDone    Kind = "not-done"    // an effect is lost, or its connection is closed before it
	Crash      Kind = "crash"       // an effect is done, and one side crashes
	StartAlone Kind = "start-alone" // a service starts while another is away
	FollowUp   Kind = "follow-up"   // an effect is lost that only another fault has brought out
	Held       Kind = "held"        // the reply to a read before a write is held while others work
	Paused     Kind = "paused"      // the caller is paused there, while its replicas work
	OnLink     Kind = "on-link"     // a connection breaks in one of several ways
	Series     Kind = "series"      // the same failure, many times in a row
	Late       Kind = "late"        // a request or a reply comes after its caller has given up
	LateLogin  Kind = "late-login"  // so does the reply to the login of the next connection
	Kill       Kind = "kill"        // a service crashes under load
	Restart    Kind = "restart"     // it is restarted while the load rests
	Idle       Kind = "idle"        // the idle connections of a link end
	Power      Kind = "power"       // a service loses its power under load
	Dead       Kind = "dead"        // the other end of a connection vanishes
	LongPause  Kind = "long-pause"  // a caller is paused for longer than the system's longest timeout
	Forgotten  Kind = "forgotten"   // all packets of a connection vanish
)

// priority is the order in which items are tried: first those that can leave wrong data, then those of links and of whole services, and
// last those that end their run. The kinds of which a round can have only few come early, too.
func (k Kind) priority() int {
	return slices.Index([]Kind{
		Migration, LostReply, NotDone, Crash, StartAlone, FollowUp, Held, Paused, OnLink, Series, Late, Dead, LateLogin, Kill, Restart, Idle,
		Power, LongPause, Forgotten,
	}, k)
}

// position is the order of the steps in a round. Restarts come first, because they would mend what other faults have broken in a process.
func (k Kind) position() int {
	return slices.Index([]Kind{
		Migration, Crash, Kill, Restart, Power, StartAlone, FollowUp, Paused, Held, LostReply, NotDone, OnLink, Series, Late, LateLogin, Idle,
		Dead, LongPause, Forgotten,
	}, k)
}

func (k Kind) is(some ...Kind) bool { return slices.Contains(some, k) }

// restarts reports whether the fault ends a process of its service, after the first start.
func (k Kind) restarts() bool { return k.is(Crash, Kill, Restart, Power, StartAlone) }

// isQuick reports whether the fault is over within a second, and ends no process. Their positions follow each other.
func (k Kind) isQuick() bool { return k.is(Held, LostReply, NotDone, OnLink) }

// IsInstant reports whether the fault only breaks a connection or answers in its callee's place, and so keeps nobody waiting.
func (k Kind) IsInstant() bool { return k.is(LostReply, NotDone, OnLink) }

// needsNewSystem reports whether the fault is possible only in the first round of a run.
func (k Kind) needsNewSystem() bool { return k.is(Migration, FollowUp) || k.HasInstrument() }

// HasInstrument reports whether the fault needs the disk model or the tracer.
func (k Kind) HasInstrument() bool { return k.is(Power, LongPause) }

// EndsRun reports whether the fault outlasts its round, so that no other can follow.
func (k Kind) EndsRun() bool { return k.is(LongPause, Forgotten) }

// Hangs reports whether the fault leaves a caller waiting on a connection until its own timeout.
func (k Kind) Hangs() bool { return k.is(Dead, Forgotten) }
