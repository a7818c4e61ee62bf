package lan

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"whitewater/internal/network"
	"whitewater/pkg/chaos"
	messages "whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	streams "whitewater/pkg/chaos/stream"
	toxics "whitewater/pkg/chaos/toxic"
)

// Network is a LAN as a [network.Network].
type Network struct {
	*LAN
	network.Direct
	Layout network.Layout
}

// Connect makes the network for a layout, as [New] does. The machine of the clients, if any, comes after those of the nodes.
func Connect(y network.Layout, seed uint64) (Network, error) {
	machines := slices.Clone(y.Nodes)
	if y.Clients {
		machines = append(machines, network.Clients)
	}
	l, err := New(machines, seed, y.Attachments...)
	if err != nil {
		return Network{}, err
	}
	l.shares, l.containers = y.Shares, y.Containers
	for i, p := range l.ports {
		if err := l.routeContainer(p, l.first, i); err != nil {
			return Network{}, errors.Join(fmt.Errorf("add the routes of %s: %w", machines[i], err), l.Close())
		}
	}
	return Network{LAN: l, Layout: y}, nil
}

func (n Network) Entrance() network.Entrance {
	if !n.Layout.Clients {
		return network.Entrance{}
	}
	return network.Entrance{Enter: func(f func() error) error { return enter(n.Namespace(network.Clients), f) }}
}

func (Network) Abilities() network.Abilities    { return network.OfLAN }
func (n Network) Address(l network.Link) string { return n.Layout.Upstream(l) }
func (n Network) Health() network.Health        { return network.Health{Dropped: n.Dropped()} }

func (n Network) Hits(context.Context) (network.Hits, error) {
	return network.Hits{ByName: n.LAN.Hits()}, nil
}

func (n Network) Apply(_ context.Context, changes ...chaos.Change) error {
	if err := n.Abilities().Allow(changes); err != nil {
		return err
	}
	end, begin, err := onPackets(changes, n.Layout.AllLinks())
	if err != nil {
		return err
	}
	return n.Change(end, begin)
}

// onPackets translates changes that a LAN allows. It returns the names of the faults that end, and the faults that begin.
func onPackets(changes chaos.Changes, links []network.Link) (end []string, begin []Fault, err error) {
	// The first link of a pair stands for all packets between them, whatever their port.
	pairs := slices.DeleteFunc(slices.Clone(links), func(l network.Link) bool { return l.Port != "" })
	named := network.ByName(pairs)
	for _, c := range changes {
		if name := network.EndedBy(c); name != "" {
			end = append(end, name)
			continue
		}
		one, among := &oneFlow{}, pairs
		if toxic, ok := c.(chaos.AddToxic); ok {
			among = named[toxic.Link]
		}
		for _, l := range among {
			faults, err := faultsOf(c, l, one)
			if err != nil {
				return nil, nil, err
			}
			begin = append(begin, faults...)
		}
	}
	return end, begin, nil
}

// faultsOf returns what a change does to the packets of one link. All links of a change share "one".
func faultsOf(c chaos.Change, l network.Link, one *oneFlow) (faults []Fault, err error) {
	add := func(name string, replies bool, e Effect) {
		faults = append(faults, Fault{Name: name, Path: Path{Caller: l.From, Callee: l.To, Replies: replies}, Effect: e})
	}
	switch c := c.(type) {
	case chaos.Partition:
		cut := c.Cut(l.From, l.To)
		for _, way := range []streams.Direction{streams.Upstream, streams.Downstream} {
			if cut.Refused || cut.Lost[way] {
				add(c.Name, way == streams.Downstream, Cut{Refuse: cut.Refused})
			}
		}
	case chaos.AddToxic:
		var attributes map[string]float64
		if err := json.Unmarshal(c.Toxic.Attributes, &attributes); err != nil {
			return nil, fmt.Errorf("attributes: %w", err)
		}
		add(c.Toxic.Name, c.Toxic.Stream == streams.Downstream.String(), toxicEffect(c.Toxic.Type, attributes))
	case network.HoldConnection:
		for _, w := range c.Ways {
			if w.Link == l.Name() {
				add(c.Name, w.Stream == streams.Downstream.String(), Cut{only: one})
			}
		}
	case chaos.AddPreset:
		if l.HasClients() {
			break
		}
		for _, f := range messages.Presets()[c.Name] {
			add(c.Name, f.Kind == match.Response, presetEffect(f))
		}
	}
	return faults, nil
}

// toxicEffect returns what a toxic that needs [network.Shaping] means for packets.
func toxicEffect(toxic string, attributes map[string]float64) Effect {
	const most = 1 << 30 // so that no sum overflows
	number := func(name string) int { return int(min(attributes[name], most)) }
	ms := func(name string) time.Duration { return time.Duration(number(name)) * time.Millisecond }
	switch toxic {
	case toxics.Latency:
		delay := messages.Fault{DelayMS: float64(number("latency")), JitterMS: float64(number("jitter"))}
		return Delay(delay.DrawDelay)
	case toxics.Bandwidth:
		if attributes["rate"] == 0 {
			return Cut{}
		}
		return Bandwidth(1000 * attributes["rate"])
	case toxics.PacketLoss:
		return Loss{Rate: attributes["loss_rate"], Correlation: attributes["correlation"]}
	case toxics.Slicer:
		return Slicer{Size: number("average_size"), Variation: number("size_variation"), Pause: time.Duration(number("delay")) * time.Microsecond}
	case toxics.Timeout:
		return Cut{Refuse: ms("timeout") > 0, After: ms("timeout")}
	case toxics.ResetPeer:
		return Cut{Refuse: true, After: ms("timeout")}
	}
	return nil
}

// presetEffect does to packets what a fault of a preset does to messages: it delays or loses them.
func presetEffect(f messages.Fault) Effect {
	if f.Type != messages.Delay {
		return Loss{Rate: *f.Probability}
	}
	return Delay(func(r *rand.Rand) time.Duration {
		if r.Float64() >= *f.Probability {
			return 0
		}
		return f.DrawDelay(r)
	})
}
