package fault

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// onLinks is embedded in faults that the network carries out.
type onLinks struct{}

// Possible implements [stage.Fault]. The links of a node exist whether it runs or not.
func (onLinks) Possible(*stage.Stage, cluster.Endpoint) bool { return true }

// EndedBy implements [stage.Fault].
func (onLinks) EndedBy() stage.Ending { return stage.ByHeal }

// Proof implements [stage.Fault].
func (onLinks) Proof() []string { return []string{stage.EffectHits} }

// End implements [stage.Fault].
func (onLinks) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	if err := s.Cluster.Network().Apply(ctx, e.Undo...); !network.IsGone(err) { // otherwise a trigger has ended it
		return err
	}
	return nil
}

// networkWords returns the words of a fault that does "what" to the network.
func networkWords(what string) stage.Words {
	return stage.Words{Began: what, During: what, Ended: "the network was normal again"}
}

const disturbed = "the network was disturbed"

func milliseconds[T time.Duration | yamlfile.Duration](d T) float64 {
	return float64(d) / float64(time.Millisecond)
}

// Ends selects links by the nodes at their ends.
type Ends struct {
	From selector.Selector `yaml:"from"` // the callers; default all
	To   selector.Selector `yaml:"to"`   // the nodes that they call; default all
}

func (e Ends) validate(v stage.Value) {
	v.At("from").OptionalNodes(e.From)
	v.At("to").OptionalNodes(e.To)
}

func (e Ends) needs() []system.Ability { return append(e.From.Needs(), e.To.Needs()...) }

// resolve returns the nodes at both ends; nil stands for all.
func (e Ends) resolve(ctx context.Context, s *stage.Stage, st stage.Step) (from, to []string, err error) {
	if e.From.Given() {
		if from, err = s.Pick(ctx, st, e.From, stage.AnyNode); err != nil {
			return nil, nil, err
		}
	}
	if e.To.Given() {
		to, err = s.Pick(ctx, st, e.To, stage.AnyNode)
	}
	return from, to, err
}

func (e Ends) targets(ctx context.Context, s *stage.Stage, st stage.Step) (chaos.Targets, error) {
	from, to, err := e.resolve(ctx, s, st)
	if from == nil && to == nil {
		return chaos.AllLinks(), err
	}
	return chaos.Between(from, to), err
}

// linkFault is a fault that consists of changes of the network.
type linkFault interface {
	stage.Fault
	stage.Reaction
}

// startOnLinks starts a fault that consists of changes of the network.
func startOnLinks(ctx context.Context, s *stage.Stage, st stage.Step, f linkFault) error {
	changes, err := f.Changes(ctx, s, st, st.Name, 0)
	if err != nil {
		return err
	}
	return makeChanges(ctx, s, st, f, changes)
}

// makeChanges enters a fault in the ledger, and makes its changes.
func makeChanges(ctx context.Context, s *stage.Stage, st stage.Step, f stage.Fault, changes chaos.Changes) error {
	on := stage.Target{OnLinks: network.EffectOf(changes, s.Cluster.AllLinks())}
	on.Text = plural.Count(len(on.Affected), "link")
	if named, ok := f.(fmt.Stringer); ok {
		on.Text = named.String()
	}
	if _, err := s.Begin(ctx, f, st, on); err != nil {
		return err
	}
	return s.Cluster.Network().Apply(ctx, changes...)
}

// forMessageOn returns the changes that a trigger makes for a message on a link.
func forMessageOn(l cluster.Link, changes chaos.Changes) (chaos.Changes, error) {
	text, err := json.Marshal(changes)
	if err != nil {
		return nil, err
	}
	back := cluster.Link{From: l.To, To: l.From, Port: l.Port}
	words := strings.NewReplacer(selector.Source, l.From, selector.Target, l.To, wordLink, l.Name(), wordReverse, back.Name())
	var made chaos.Changes
	err = json.Unmarshal([]byte(words.Replace(string(text))), &made)
	return made, err
}

// In the changes of a trigger, these placeholders stand for the link of the matching message and for the opposite link.
const (
	wordLink    = "$link"
	wordReverse = "$reverse"
)
