package toxic

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
)

// Attributes are the settings of a type of toxic. Each type has a file of its own.
type Attributes interface {
	// Validate reports the first attribute whose value is not allowed.
	Validate() error
	// stage creates the toxic's stage for one direction of one connection; nil if the toxic acts only at accept time.
	stage(now time.Time, t *Toxic, at Site) stage
}

// The types of toxics. The last three are not in Toxiproxy.
const (
	Noop         = "noop"          // passes everything on
	Latency      = "latency"       // delays bytes
	Bandwidth    = "bandwidth"     // limits the rate
	SlowClose    = "slow_close"    // delays the end of the stream
	Timeout      = "timeout"       // drops all data, and closes after a time without data
	ResetPeer    = "reset_peer"    // resets the connection after a time
	Slicer       = "slicer"        // sends small slices
	LimitData    = "limit_data"    // closes after a number of bytes
	PacketLoss   = "packet_loss"   // drops random chunks
	Corrupt      = "corrupt"       // flips bits
	AcceptDelay  = "accept_delay"  // waits before it uses a new connection
	AcceptRefuse = "accept_refuse" // resets new connections
)

func types() map[string]func() Attributes {
	return map[string]func() Attributes{
		Noop:         func() Attributes { return &noop{} },
		Latency:      func() Attributes { return &latency{} },
		Bandwidth:    func() Attributes { return &bandwidth{} },
		SlowClose:    func() Attributes { return &slowClose{} },
		Timeout:      func() Attributes { return &timeout{} },
		ResetPeer:    func() Attributes { return &resetPeer{} },
		Slicer:       func() Attributes { return &slicer{} },
		LimitData:    func() Attributes { return &limitData{} },
		PacketLoss:   func() Attributes { return &packetLoss{} },
		Corrupt:      func() Attributes { return &corrupt{} },
		AcceptDelay:  func() Attributes { return &acceptDelay{} },
		AcceptRefuse: func() Attributes { return &acceptRefuse{} },
	}
}

// Types returns the types of toxics in alphabetical order.
func Types() []string { return slices.Sorted(maps.Keys(types())) }

// NewAttributes returns the attributes of a type of toxic, all 0. It returns nil if the type does not exist.
func NewAttributes(toxicType string) Attributes {
	make, ok := types()[toxicType]
	if !ok {
		return nil
	}
	return make()
}

// Toxic is an active toxic. It is immutable: an update creates another one with the same ID.
type Toxic struct {
	ID         *int // stays the same when the toxic is updated
	Name, Type string
	Dir        stream.Direction
	Toxicity   float32 // share of connections that it affects, 0 to 1
	Attributes Attributes
}

// Spares reports whether t leaves the connection unaffected. The result is always the same for the same toxic and site.
func (t *Toxic) Spares(at Site) bool {
	key := random.Key{Purpose: "fate", Fault: t.Name, Link: at.Link, Dir: at.Dir, N: at.Number}
	return random.Draw(at.Seed, key) >= float64(t.Toxicity)
}

// Site identifies the connection and direction of a Chain, for random decisions.
type Site struct {
	Seed   uint64
	Link   string
	Dir    stream.Direction
	Number uint64   // the number of the connection on its link, from 1
	Framed bool     // chunks are frames or slices of them
	Born   []*Toxic // the toxics that were active when the connection was accepted
}

// isOlderThan reports whether the connection was accepted before t was added.
func (s Site) isOlderThan(t *Toxic) bool {
	return !slices.ContainsFunc(s.Born, func(b *Toxic) bool { return b.ID == t.ID })
}

// rng returns a random generator that depends only on the site and the name of t.
func (s Site) rng(t *Toxic) *rand.Rand {
	key := random.Key{Purpose: "jitter", Fault: t.Name, Link: s.Link, Dir: s.Dir, N: s.Number}
	return rand.New(rand.NewPCG(s.Seed, uint64(random.Draw(s.Seed, key)*(1<<53))))
}

// atLeastZero returns an error if an attribute is negative.
func atLeastZero(name string, value int64) error {
	if value < 0 {
		return fmt.Errorf("attribute %s is %d: must be 0 or more", name, value)
	}
	return nil
}

// share returns an error unless an attribute is from 0 to 1.
func share(name string, value float64) error {
	if !(value >= 0 && value <= 1) {
		return fmt.Errorf("attribute %s is %v: must be from 0 to 1", name, value)
	}
	return nil
}

// maxDelay bounds delays, so that no sum overflows.
const maxDelay = 365 * 24 * time.Hour

// milliseconds converts ms to a duration of at most maxDelay.
func milliseconds(ms int64) time.Duration {
	return time.Duration(min(ms, int64(maxDelay/time.Millisecond))) * time.Millisecond
}

func microseconds(us int64) time.Duration {
	return time.Duration(min(us, int64(maxDelay/time.Microsecond))) * time.Microsecond
}
