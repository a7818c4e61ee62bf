package fault

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Preset is the name of a preset of the proxy. Its faults are added to every link.
type Preset string

func (*Preset) Key() string { return "preset" }
func (*Preset) Does() string {
	return "adds a [preset](../proxy/message-faults.md#presets) of the proxy to every link"
}
func (*Preset) Needs() []system.Ability { return []system.Ability{system.Loss} }
func (*Preset) Words() stage.Words      { return networkWords(disturbed) }
func (*Preset) EndedBy() stage.Ending   { return stage.ByHeal }
func (*Preset) Proof() []string         { return []string{stage.EffectHits} }
func (*Preset) Moves() []stage.Move     { return nil }
func (p *Preset) String() string        { return string(*p) }

func (*Preset) Possible(*stage.Stage, cluster.Endpoint) bool { return true }

func (p *Preset) change() chaos.Change {
	return chaos.AddPreset{Targets: chaos.AllLinks(), Name: string(*p)}
}

func (p *Preset) Validate(v stage.Value) { v.Rejected(p.change().Validate()) }

func (p *Preset) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return nil, makeChanges(ctx, s, st, p, chaos.Changes{p.change()})
}

func (*Preset) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	return onLinks{}.End(ctx, s, e)
}
