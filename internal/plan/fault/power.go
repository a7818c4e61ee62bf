package fault

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Power simulates a loss of power: it kills processes, and what they had not synced to disk is lost.
type Power struct {
	stage.Targeted `yaml:"of"`
	endsProcess
	Keep   yamlfile.Words    `yaml:"keep"`    // the outcomes from which each node draws one; default: nothing survives
	InSync bool              `yaml:"in_sync"` // the power fails while the nodes wait for a sync
	Hang   yamlfile.Duration `yaml:"hang"`    // with in_sync: how long that sync hangs before the power fails
}

func (*Power) Key() string { return check.FaultPower }

func (*Power) Does() string {
	return "kills processes with SIGKILL and undoes what was not fsynced"
}
func (p *Power) Needs() []system.Ability  { return append(p.Selector.Needs(), system.Disk) }
func (*Power) Proof() []string            { return []string{stage.EffectExits, stage.EffectBytes} }
func (*Power) Prepare(o *cluster.Options) { o.Disks = true }

func (*Power) Words() stage.Words {
	return stage.Words{Began: "the power of % failed", During: "% had no power", Ended: "% was up again", Harm: 60}
}

// UnmarshalYAML implements yaml.Unmarshaler. The value is a selector, or a mapping with one.
func (p *Power) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind != yaml.MappingNode {
		return p.Selector.UnmarshalYAML(n)
	}
	var keys struct {
		Of     selector.Selector `yaml:"of"`
		Keep   yamlfile.Words    `yaml:"keep"`
		InSync bool              `yaml:"in_sync"`
		Hang   yamlfile.Duration `yaml:"hang"`
	}
	err := n.Load(&keys)
	p.Selector, p.Keep, p.InSync, p.Hang = keys.Of, keys.Keep, keys.InSync, keys.Hang
	return err
}

// MarshalYAML implements yaml.Marshaler.
func (p Power) MarshalYAML() (any, error) {
	if len(p.Keep) > 0 || p.InSync {
		return yamlfile.Mapping(yamlfile.Fields(p)...)
	}
	return p.Selector.MarshalYAML()
}

// keepAny stands for all outcomes.
const keepAny = "any"

func (p *Power) Validate(v stage.Value) {
	v.Nodes(p.Selector)
	validateKeep(v.At("keep"), p.Keep)
	if p.Hang < 0 || p.Hang > 0 && !p.InSync {
		v.At("hang").Wrong("needs `in_sync: true`, and must not be negative")
	}
}

func validateKeep(v stage.Value, keep yamlfile.Words) {
	for _, word := range keep {
		yamlfile.OneOf(v.Value, "outcome", disk.Outcome(word), append(disk.Outcomes(), keepAny))
	}
}

// draw returns a function that draws the outcome for one node after the other.
func (p *Power) draw(random *rand.Rand) func() (disk.Outcome, uint64) {
	return func() (disk.Outcome, uint64) {
		if len(p.Keep) == 0 {
			return disk.KeepNothing, 0
		}
		outcome := disk.Outcome(p.Keep[random.IntN(len(p.Keep))])
		if all := disk.Outcomes(); outcome == keepAny {
			outcome = all[random.IntN(len(all))]
		}
		return outcome, random.Uint64()
	}
}

// syncWait is how long a power loss with InSync waits for a node's next sync. It is short, because the other nodes are held meanwhile.
const syncWait = 300 * time.Millisecond

func (p *Power) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.PickFor(ctx, p, st, p.Selector)
	if err != nil {
		return nil, err
	}
	picked, off := slices.Clone(nodes), s.Ledger.DownAlong()
	if nodes = slices.DeleteFunc(nodes, func(n string) bool { return slices.Contains(off, n) }); len(nodes) == 0 {
		return picked, nil
	}
	if p.InSync {
		waiting, cancel := context.WithTimeout(ctx, syncWait)
		defer cancel()
		release, err := s.Cluster.HoldSyncs(waiting, nodes)
		defer release()
		if err != nil {
			return nil, err
		}
		if err := sleep.For(ctx, time.Duration(p.Hang)); err != nil {
			return nil, err
		}
	}
	e, err := s.Begin(ctx, p, st, stage.Target{Text: p.Selector.String(), Nodes: nodes})
	if err != nil {
		return nil, err
	}
	e.TakeAlong(s, s.SharingPower(nodes))
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	losses, err := s.Cluster.PowerKeeping(ctx, e.Nodes, p.draw(s.Rand(st)))
	if err == nil {
		e.Dead(ctx, s)
	}
	e.Effect[stage.EffectExits] = float64(min(len(losses), len(e.Nodes)))
	enterLosses(s, e, losses)
	return picked, err
}

// enterLosses records what the nodes of a fault have lost.
func enterLosses(s *stage.Stage, e *stage.Entry, losses map[string]disk.Loss) {
	if s.Lenient {
		forgiveUnused(e, losses)
	}
	for _, node := range slices.Sorted(maps.Keys(losses)) {
		loss := losses[node]
		e.Effect[stage.EffectBytes] += float64(loss.Bytes)
		describeLoss(e, node, loss)
		s.Log.Info("power lost", "node", node, "keep", loss.Outcome, "bytes", loss.Bytes, "lost", loss.Details)
		if doubt := doubtLoss(node, loss); doubt != nil {
			s.Note("power", runfolder.Obstacle, doubt)
		}
	}
	s.Record(e)
}

// forgiveUnused lifts the doubt about nodes that have written nothing, because a drawn plan cannot know when they will. If all are such
// nodes, the fault had no effect.
func forgiveUnused(e *stage.Entry, losses map[string]disk.Loss) {
	unused := 0
	for _, node := range slices.Sorted(maps.Keys(losses)) {
		if loss := losses[node]; loss.Unused && loss.Bytes == 0 && len(loss.Outside)+len(loss.NotObserved) == 0 {
			loss.Unused = false
			losses[node], unused = loss, unused+1
			e.Details = append(e.Details, node+" had written no file")
		}
	}
	if unused > 0 && unused == len(losses) {
		e.MinEffect[stage.EffectBytes] = max(1, e.MinEffect[stage.EffectBytes])
	}
}

// describeLoss adds each thing that a node lost to a fault.
func describeLoss(e *stage.Entry, node string, loss disk.Loss) {
	const most = 50
	for _, c := range loss.Changes[:min(most, len(loss.Changes))] {
		if loss.Outcome != disk.KeepNothing && loss.Outcome != "" {
			c.What += " (keep: " + string(loss.Outcome) + ")"
		}
		change := check.FileChange{Node: node, File: c.Path, Change: c.What}
		e.Files, e.Details = append(e.Files, change), append(e.Details, change.String())
	}
	if more := len(loss.Changes) - most; more > 0 {
		e.Details = append(e.Details, fmt.Sprintf("%s lost %s, which harness.log lists", node, plural.Count(more, "more change")))
	}
}

// doubtLoss says why a node's surviving a power loss would prove nothing. It returns nil if there is no such reason.
func doubtLoss(node string, loss disk.Loss) error {
	const remedy = "in the system file, make the program keep its data in ${data} or, in an image, in a volume; a service without data needs data: false"
	switch outside := strings.Join(loss.Outside, ", "); {
	case len(loss.NotObserved) > 0:
		return fmt.Errorf("the power loss undid nothing on %s, because not all changes could be seen: %s; choose settings of the program that avoid this",
			node, strings.Join(loss.NotObserved, "; "))
	case outside != "":
		return fmt.Errorf("%s writes to %s, where no power loss reaches: %s", node, outside, remedy)
	case loss.Unused:
		return fmt.Errorf("%s has written no file in its data directory, so the power loss had nothing to act on: %s", node, remedy)
	}
	return nil
}

func (*Power) Moves() []stage.Move {
	return []stage.Move{{Weight: 6, Draw: drawPower, Needs: []system.Ability{system.Disk}, OnDisk: true, Halts: true, Forgets: true, InJepsen: true}}
}

func drawPower(e *stage.Episode) {
	target := e.Aim()
	if e.Chance(0.3) && !e.System.NeedsMajority && !e.Rotating && !(e.Unlike && e.Overlaps) { // only then can nothing be fetched from another node
		target, e.Target = e.Narrow(selector.All), selector.All
	}
	f := &Power{Targeted: stage.On(target), Keep: drawKeep(e), InSync: !e.Unguided && e.Chance(0.8)}
	if f.InSync && e.Chance(0.85) { // the nodes get time to acknowledge what is not on their disks
		f.Hang = yamlfile.Duration(e.Between(0.08, 0.3))
	}
	e.Start(f)
}

// drawKeep draws what survives a power loss.
func drawKeep(e *stage.Episode) yamlfile.Words {
	return stage.OneOf(e.Dice, nil, yamlfile.Words{"any"}, yamlfile.Words{"torn", "zeros"})
}
