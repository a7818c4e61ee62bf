package listed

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

// Priority is the order in which faults are tried: by the bugs that a kind has shown for its time, in real applications and among planted
// bugs. Lost replies and requests have shown most, and take one run of a test. Those that end their run come last. A migration
// comes first only for a new copy, whose start it needs.
func (k Kind) Priority() int {
	return slices.Index([]Kind{
		Migration, LostReply, NotDone, Crash, StartAlone, FollowUp, OnLink, Late, Held, Paused, Series, Dead, LateLogin, Kill, Restart, Idle,
		Power, LongPause, Forgotten,
	}, k)
}

// Is reports whether the kind is one of some.
func (k Kind) Is(some ...Kind) bool { return slices.Contains(some, k) }

// Restarts reports whether the fault ends a process of its service, after the first start.
func (k Kind) Restarts() bool { return k.Is(Crash, Kill, Restart, Power, StartAlone) }

// needsNewSystem reports whether the fault is possible only in the first round of a run.
func (k Kind) needsNewSystem() bool { return k.Is(Migration, FollowUp) || k.HasInstrument() }

// HasInstrument reports whether the fault needs the disk model or the tracer.
func (k Kind) HasInstrument() bool { return k.Is(Power, LongPause) }

// IsSlow reports whether the fault costs far more than a run of the suite.
func (k Kind) IsSlow() bool { return k.Restarts() || k == Dead }

// Waits reports whether the fault takes seconds in which the processors have little to do.
func (k Kind) Waits() bool { return k.Is(Late, LateLogin, Dead, Forgotten, Paused, LongPause) }
