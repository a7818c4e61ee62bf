package fault

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/fault/damage"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Damage harms one file of each of some nodes that are down. A node counts as damaged until it joins again without its data.
type Damage struct {
	Of      selector.Selector `yaml:"of"`
	Files   string            `yaml:"files"`   // pattern of names, or of paths in the data directory; default: any file
	Bits    int               `yaml:"bits"`    // how many bits flip; default 1
	Shorten bool              `yaml:"shorten"` // the file loses its end instead
}

const maxDamagedBits = 64 // the report lists each

func (*Damage) Key() string { return check.FaultDamage }
func (*Damage) Does() string {
	return "flips bits in a file of nodes that are down, or shortens it"
}

func (d *Damage) Needs() []system.Ability {
	return append(d.Of.Needs(), system.Disk, system.Peers, system.Majority, system.SurvivesDamage)
}
func (*Damage) Binds() bool           { return true }
func (*Damage) EndedBy() stage.Ending { return stage.ByJoin }
func (*Damage) Proof() []string       { return []string{stage.EffectReaders, stage.EffectBytes} }

func (*Damage) Possible(_ *stage.Stage, node cluster.Endpoint) bool { return stage.IsDown(node) }

func (*Damage) Words() stage.Words {
	return stage.Words{Began: "a file of % was damaged", During: "% had a damaged file", Ended: "% began again without data", Harm: 70}
}

func (d *Damage) Validate(v stage.Value) {
	v.At("of").Nodes(d.Of)
	if at := v.At("bits"); at.Given() {
		at.Between(d.Bits, 1, maxDamagedBits)
	}
	if d.Shorten && d.Bits != 0 {
		v.Wrong("has bits and shorten: choose one of them")
	}
	if _, err := path.Match(d.Files, ""); err != nil || path.IsAbs(d.Files) {
		v.At("files").Wrong("%q: write a pattern of names, such as \"*.log\", or of paths within the data directory, such as \"wal/*\"", d.Files)
	}
}

func (d *Damage) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.PickFor(ctx, d, st, d.Of)
	if err != nil {
		return nil, err
	}
	voters, damaged := s.Voters(s.Cluster.Snapshot()), append(s.Ledger.Damaged(), nodes...)
	healthy := slices.DeleteFunc(slices.Clone(voters), func(n string) bool { return slices.Contains(damaged, n) })
	if len(healthy) <= len(voters)/2 {
		return nil, fmt.Errorf("only %d of %s would have no damage, and no system promises to survive that: damage a minority",
			len(healthy), plural.Count(len(voters), "voter"))
	}
	spec := damage.Spec{Files: d.Files, Bits: max(d.Bits, 1), Shorten: d.Shorten}
	if err := checkDamageable(s, nodes, spec); err != nil {
		return nil, err
	}
	e, err := s.Begin(ctx, d, st, stage.Target{Text: d.Of.String(), Nodes: nodes})
	if err != nil {
		return nil, err
	}
	random := s.Rand(st)
	for _, n := range nodes {
		var done damage.Done
		err := s.Cluster.Damage(n, func(dir string) (file string, err error) {
			done, err = damage.Folder(dir, spec, random)
			return done.File, err
		})
		if err != nil {
			e.Down = slices.DeleteFunc(e.Down, func(other string) bool { return slices.Index(nodes, other) >= slices.Index(nodes, n) })
			return nil, fmt.Errorf("cannot damage %s: %w", n, err)
		}
		e.Effect[stage.EffectBytes] += float64(done.Bytes)
		e.Tell(s, n+": "+done.Text)
	}
	return nodes, nil
}

// checkDamageable is called before the fault begins, so that a report blames no damage that was not done.
func checkDamageable(s *stage.Stage, nodes []string, spec damage.Spec) error {
	for _, n := range nodes {
		dir, err := s.Cluster.DataDir(n)
		if err == nil {
			err = damage.Check(dir, spec)
		}
		if errors.Is(err, damage.ErrNoData) {
			err = fmt.Errorf("%w: `files` must match a file, and the system file must make the node keep its files in ${data}", err)
		}
		if err != nil {
			return fmt.Errorf("cannot damage %s: %w", n, err)
		}
	}
	return nil
}

// Measure counts the nodes that have opened their damaged file.
func (*Damage) Measure(s *stage.Stage, e *stage.Entry) {
	countReaders(s, e, func(seen cluster.Seen) int64 { return seen.Damage })
}

// End replaces the nodes, because nothing else undoes damage.
func (*Damage) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	if !stage.CanReplace(s.System) {
		return fmt.Errorf("damage ends only when its nodes are replaced, but %s lacks the actions add and remove", s.System.Name)
	}
	for _, n := range slices.Clone(e.Down) {
		if err := stage.GiveUp(ctx, s, n, "was taken out by the scenario"); err != nil {
			return err
		}
	}
	return nil
}

func (*Damage) Moves() []stage.Move {
	return []stage.Move{{
		Weight: 3, Draw: drawDamage, Needs: []system.Ability{system.Disk, system.Peers, system.SurvivesDamage, system.Majority}, LeastNodes: 3,
		Companion: check.FaultKill, Halts: true, Forgets: true, Latent: true, InJepsen: true,
	}}
}

// drawDamage harms a file of nodes while they are down. The fault itself refuses to harm more than a minority. After a kill, a node often
// rebuilds its files from its log; after a clean stop, it trusts them.
func drawDamage(e *stage.Episode) {
	target := stage.On(e.Aim("all", "majority"))
	if e.Chance(0.5) && !e.DiskBroken && !slices.Contains(e.Without, check.FaultStop) {
		e.Start(&Stop{Targeted: target})
	} else {
		e.Start(&Kill{Targeted: target})
	}
	f := &Damage{Of: selector.Of(e.Bound), Bits: stage.OneOf(e.Dice, 0, 1, 1, 8)}
	f.Shorten = f.Bits == 0
	written := slices.DeleteFunc(slices.Clone(e.Points), func(p stage.Point) bool { return p.Call != "write" || p.During != "" })
	if len(written) > 0 && e.Chance(0.5) { // without a pattern, small files are seldom hit
		f.Files = stage.OneOf(e.Dice, written...).File
	}
	e.Add(f)
}
