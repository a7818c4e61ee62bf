package toxic

import "time"

// Toxics that act when a connection is accepted, and not on its bytes. They act on the whole connection, whatever their direction.

// acceptDelay makes the proxy wait for Delay ms after it has accepted a connection. Only then does it dial the upstream and read.
type acceptDelay struct {
	atAccept
	Delay int64 `json:"delay"`
}

func (a *acceptDelay) Validate() error { return atLeastZero("delay", a.Delay) }

// acceptRefuse resets new connections.
type acceptRefuse struct{ atAccept }

func (*acceptRefuse) Validate() error { return nil }

// atAccept implements Attributes.stage for toxics that act when a connection is accepted. They have no stage.
type atAccept struct{}

func (atAccept) stage(time.Time, *Toxic, Site) stage { return nil }

// AtAccept reports whether t acts when a connection is accepted. Pass such toxics to Refusing and DelayAtAccept, not to a Chain.
func (t *Toxic) AtAccept() bool {
	switch t.Attributes.(type) {
	case *acceptDelay, *acceptRefuse:
		return true
	}
	return false
}

// Refusing returns the first toxic that refuses the connection; nil: none. at.Dir is ignored.
func Refusing(toxics []*Toxic, at Site) *Toxic {
	for _, t := range toxics {
		at.Dir = t.Dir
		if _, ok := t.Attributes.(*acceptRefuse); ok && !t.Spares(at) {
			return t
		}
	}
	return nil
}

// DelayAtAccept returns how long the connection must wait before it is used. at.Dir is ignored.
func DelayAtAccept(toxics []*Toxic, at Site) (sum time.Duration) {
	for _, t := range toxics {
		at.Dir = t.Dir
		if a, ok := t.Attributes.(*acceptDelay); ok && !t.Spares(at) {
			sum = min(sum+milliseconds(a.Delay), maxDelay)
		}
	}
	return sum
}
