package network

import (
	"fmt"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/toxic"
)

// Abilities is a set of things that a network can do. Every network can cut links.
type Abilities uint

// The abilities.
const (
	Sockets      Abilities = 1 << iota // nodes call each other at addresses, so they may also find ways past the network
	Detours                            // these are not the addresses on which the nodes listen: see [Detour]
	Packets                            // faults act on all packets between two machines, whatever their port
	Shaping                            // toxics that delay, slow down, slice, lose or reset traffic
	Streams                            // all other toxics, and resets of open connections
	Loss                               // presets, which lose and delay single messages or packets
	Messages                           // faults and triggers that select messages
	Control                            // chaosproxy's control API, with its metrics and events
	ClientFaults                       // partitions and toxics can hit clients that use the [Entrance]
)

// The abilities of the networks, for plans that are made before a network exists.
const (
	OfProxy        = Sockets | Detours | Shaping | Streams | Control | ClientFaults
	OfMessageProxy = OfProxy | Loss | Messages // a proxy that knows the protocol of the nodes
	OfLAN          = Sockets | Packets | Shaping | Loss | ClientFaults
	OfRelay        = Abilities(0)
)

// Has reports whether a has all of the wanted abilities.
func (a Abilities) Has(wanted Abilities) bool { return a&wanted == wanted }

// Allow returns an error if one of the changes needs an ability that a lacks.
func (a Abilities) Allow(changes chaos.Changes) error {
	for _, c := range changes {
		switch needs, what := needs(c); {
		case a.Has(needs):
		case needs == Packets:
			return fmt.Errorf("%s needs machines: set `machines: true` in the system file", what)
		case !a.Has(Sockets):
			return fmt.Errorf("%s needs the proxy: run the scenario with harness test --maelstrom", what)
		case a.Has(Packets):
			return fmt.Errorf("%s does not run on machines: choose another fault or, if no node has an image, set `machines: false` in the system file", what)
		default:
			return fmt.Errorf("%s needs messages that the proxy understands: write `protocol` in the system file", what)
		}
	}
	return nil
}

// needs returns the abilities that a change needs, and words for the change.
func needs(c chaos.Change) (Abilities, string) {
	switch c := c.(type) {
	case chaos.Partition, chaos.Heal:
		return 0, "a partition"
	case chaos.AddToxic:
		return ToxicNeeds(c.Toxic.Type), "the toxic " + c.Toxic.Type
	case HoldConnection:
		return Packets, "a held connection"
	case chaos.RemoveToxic:
		return Shaping, "a toxic"
	case chaos.AddPreset, chaos.RemovePreset:
		return Loss, "a preset"
	case chaos.ResetConnections:
		return Streams, "a reset of connections"
	case chaos.AddFault, chaos.AddTrigger:
		return Messages, "a fault of messages"
	}
	return Control, fmt.Sprintf("%T", c)
}

// ToxicNeeds returns the ability that a type of toxic needs.
func ToxicNeeds(toxicType string) Abilities {
	switch toxicType {
	case toxic.Latency, toxic.Bandwidth, toxic.PacketLoss, toxic.Slicer, toxic.Timeout, toxic.ResetPeer:
		return Shaping
	}
	return Streams
}
