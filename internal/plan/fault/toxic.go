package fault

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/stream"
	toxics "whitewater/pkg/chaos/toxic"
)

// Toxic adds a toxic to links. It acts on bytes or, between machines, on packets.
type Toxic struct {
	onLinks
	Ends       `yaml:",inline"`
	Of         selector.Selector  `yaml:"of"` // instead of `from` and `to`: every link from or to these nodes
	Type       string             `yaml:"type"`
	Attributes map[string]float64 `yaml:"attributes"`
	Stream     string             `yaml:"stream"` // upstream (requests) or downstream (replies); default both

	Direction     string            `yaml:"direction"`      // with `of`: only what these nodes receive (in) or send (out), whoever has opened the connection
	Grow          yamlfile.Duration `yaml:"grow"`           // a latency rises to its value in this time, and the step lasts as long
	OneConnection bool              `yaml:"one_connection"` // the toxic timeout holds a single connection, and the others go on
}

// The values of Toxic.Direction.
const (
	directionIn  = "in"
	directionOut = "out"
)

// growthSteps is the number of equal parts in which a latency grows.
const growthSteps = 20

func (*Toxic) Key() string { return "toxic" }
func (*Toxic) Does() string {
	return "adds a toxic, which acts on bytes or packets"
}

// OnlySlows implements [stage.Slowing].
func (t *Toxic) OnlySlows() bool { return t.Type == "latency" }

func (t *Toxic) Needs() []system.Ability {
	var all []system.Ability
	if !t.From.OnlyClients() && !t.Of.OnlyClients() {
		all = append(all, system.Peers)
	}
	all = slices.Concat(all, t.needs(), t.Of.Needs())
	if t.Type != "" && network.ToxicNeeds(t.Type) == network.Streams {
		all = append(all, system.Proxy)
	}
	if t.OneConnection {
		all = append(all, system.Packets)
	}
	return all
}
func (*Toxic) Words() stage.Words { return networkWords(disturbed) }

func (t *Toxic) Validate(v stage.Value) {
	t.Ends.validate(v)
	v.At("of").OptionalNodes(t.Of)
	if t.Of.Given() && (t.From.Given() || t.To.Given()) {
		v.At("of").Wrong("cannot be combined with `from` or `to`: it already selects the links in both directions")
	}
	if !slices.Contains(toxics.Types(), t.Type) {
		yamlfile.OneOf(v.At("type").Value, "toxic", t.Type, toxics.Types())
		return
	}
	if t.Direction != "" {
		yamlfile.OneOf(v.At("direction").Value, "direction", t.Direction, []string{directionIn, directionOut})
		if !t.Of.Given() || t.Stream != "" {
			v.At("direction").Wrong("needs `of`, and no `stream`")
		}
	}
	if t.Grow > 0 && (t.Type != toxics.Latency || t.Attributes["latency"] < growthSteps || v.InTrigger()) {
		v.At("grow").Wrong("needs the type latency with at least %d ms, outside a trigger", growthSteps)
	}
	if t.OneConnection && (t.Type != toxics.Timeout || len(t.Attributes) > 0 || v.InTrigger()) {
		v.At("one_connection").Wrong("needs the type timeout without attributes, outside a trigger")
	}
	changes, err := t.on(t.waysOf("x"), "x", 0)
	if err == nil {
		err = changes[0].Validate()
	}
	v.Rejected(err)
}

func (t *Toxic) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if t.Grow > 0 {
		return nil, t.grow(ctx, s, st)
	}
	return nil, startOnLinks(ctx, s, st, t)
}

// grow adds one small latency after another. None leaves a gap in which a timer would run out, as the whole latency would.
func (t *Toxic) grow(ctx context.Context, s *stage.Stage, st stage.Step) error {
	ways, err := t.ways(ctx, s, st)
	if err != nil {
		return err
	}
	part := *t
	part.Attributes = map[string]float64{}
	for name, ms := range t.Attributes {
		part.Attributes[name] = math.Round(ms / growthSteps)
	}
	changes, err := part.on(ways, st.Name, 0)
	if err != nil {
		return err
	}
	if err := makeChanges(ctx, s, st, t, changes); err != nil {
		return err
	}
	open := s.Ledger.Open()
	entry := open[len(open)-1]
	for i := 1; i < growthSteps; i++ {
		if changes, err = part.on(ways, fmt.Sprintf("%s_%d", st.Name, i), 0); err != nil {
			return err
		}
		if err := sleep.For(ctx, time.Duration(t.Grow)/(growthSteps-1)); err != nil {
			return err
		}
		if err := s.Cluster.Network().Apply(ctx, changes...); err != nil {
			return err
		}
		entry.Undo = append(entry.Undo, network.EffectOf(changes, nil).Undo...)
	}
	return nil
}

func (t *Toxic) Changes(ctx context.Context, s *stage.Stage, st stage.Step, name string, lasts time.Duration) (chaos.Changes, error) {
	ways, err := t.ways(ctx, s, st)
	if err != nil {
		return nil, err
	}
	return t.on(ways, name, lasts)
}

// ways returns the directions of links that get the toxic.
func (t *Toxic) ways(ctx context.Context, s *stage.Stage, st stage.Step) ([]network.Way, error) {
	from, to, err := t.resolve(ctx, s, st)
	if err != nil {
		return nil, err
	}
	switch {
	case slices.Equal(from, []string{selector.Source}) && slices.Equal(to, []string{selector.Target}):
		return t.waysOf(wordLink), nil
	case slices.Equal(from, []string{selector.Target}) && slices.Equal(to, []string{selector.Source}):
		return t.waysOf(wordReverse), nil
	}
	var of []string
	if t.Of.Given() {
		if of, err = s.Pick(ctx, st, t.Of, stage.AnyNode); err != nil {
			return nil, err
		}
	}
	var ways []network.Way
	for _, l := range s.Cluster.AllLinks() {
		if net := s.Cluster.Network(); net.Abilities().Has(network.Detours) && net.Address(l) == "" { // a service without ports
			continue
		}
		if of == nil && l.IsIn(chaos.Between(from, to)) || of != nil && (l.IsIn(chaos.Between(of, nil)) || l.IsIn(chaos.Between(nil, of))) {
			ways = append(ways, slices.DeleteFunc(t.waysOf(l.Name()), func(w network.Way) bool { return !t.hasDirection(l, w, of) })...)
		}
	}
	if len(ways) == 0 {
		return nil, errors.New("no link leads from one of these nodes to another one")
	}
	return ways, nil
}

// waysOf returns the streams of a link that the toxic names.
func (t *Toxic) waysOf(link string) []network.Way {
	if t.Stream != "" {
		return []network.Way{{Link: link, Stream: t.Stream}}
	}
	return []network.Way{{Link: link, Stream: stream.Upstream.String()}, {Link: link, Stream: stream.Downstream.String()}}
}

// hasDirection reports whether a way of a link has the toxic's direction, as these nodes see it.
func (t *Toxic) hasDirection(l network.Link, w network.Way, of []string) bool {
	end := l.From
	if (t.Direction == directionIn) == (w.Stream == stream.Upstream.String()) {
		end = l.To
	}
	return t.Direction == "" || slices.Contains(of, end)
}

// on returns the changes of the network: a toxic for each way.
func (t *Toxic) on(ways []network.Way, name string, lasts time.Duration) (chaos.Changes, error) {
	if t.OneConnection {
		return chaos.Changes{network.HoldConnection{Name: name, Ways: ways}}, nil
	}
	attributes, err := json.Marshal(t.Attributes)
	if err != nil {
		return nil, fmt.Errorf("attributes: %w", err)
	}
	var changes chaos.Changes
	for _, w := range ways {
		own := name
		if t.Stream == "" {
			own += "_" + w.Stream
		}
		changes = append(changes, chaos.AddToxic{Link: w.Link, Toxic: chaos.Toxic{
			Name: own, Type: t.Type, Stream: w.Stream, Attributes: attributes, DurationMS: int64(milliseconds(lasts)),
		}})
	}
	return changes, nil
}

func (*Toxic) Moves() []stage.Move {
	return []stage.Move{
		{Weight: 3, Draw: slowLinks, Needs: []system.Ability{system.Peers}, LeastNodes: 2, InJepsen: true},
		{Weight: 1, Draw: losePackets, Needs: []system.Ability{system.Peers, system.Loss}, LeastNodes: 2, InJepsen: true},
		{Weight: 1, Draw: growDelay, Needs: []system.Ability{system.Peers}, LeastNodes: 2, Creeps: true},
		{Weight: 2, Draw: holdConnection, Needs: []system.Ability{system.Peers}, LeastNodes: 2},
		{Weight: 2, Draw: slowLink, Needs: []system.Ability{system.Peers}, LeastNodes: 2, OfServices: true},
		{Weight: 1, Draw: disturbClients, Needs: []system.Ability{system.ClientFaults}},
	}
}

func slowLinks(e *stage.Episode) {
	of := selector.Of(e.Bind())
	latency := float64(e.Between(0.02, 0.6) / time.Millisecond)
	e.Start(&Toxic{Of: of, Type: "latency", Attributes: map[string]float64{"latency": latency, "jitter": latency * stage.OneOf(e.Dice, 0, 1.0)}})
}

// growDelay lets a queue build up in one direction, until it is longer than the timeouts of the nodes. Most often it is the node that
// cannot keep up with what it receives.
func growDelay(e *stage.Episode) {
	latency := max(e.Between(0.8, 1.6), growthSteps*time.Millisecond)
	e.Start(&Toxic{
		Of: selector.Of(e.Bind("all")), Direction: stage.OneOf(e.Dice, directionIn, directionIn, directionIn, directionOut),
		Type: toxics.Latency, Attributes: map[string]float64{"latency": milliseconds(latency)}, Grow: yamlfile.Duration(latency),
	})
}

// holdConnection stops one connection while the others flow. The proxy knows only links, so there it holds one direction of the calls
// between a node and the others.
func holdConnection(e *stage.Episode) {
	t := &Toxic{Of: selector.Of(e.Bind("all", "majority")), Type: toxics.Timeout, OneConnection: true}
	if !e.System.Has(system.Packets) {
		t = &Toxic{
			Of: t.Of, Stream: stage.OneOf(e.Dice, stream.Upstream, stream.Downstream).String(),
			Type: toxics.Latency, Attributes: map[string]float64{"latency": milliseconds(e.Times(2))},
		}
	}
	e.Start(t)
	e.Pause(0.3, 1.5)
}

func losePackets(e *stage.Episode) {
	of := selector.Of(e.Bind())
	e.Start(&Toxic{Of: of, Type: "packet_loss", Attributes: map[string]float64{"loss_rate": stage.OneOf(e.Dice, 0.05, 0.2, 0.5)}})
	e.Pause(0.3, 1)
}
