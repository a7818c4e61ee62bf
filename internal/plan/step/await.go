package step

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Await waits for each of its conditions in turn. Counts start at the last step that changed something (see stage.Mark).
type Await struct {
	Ops         int               `yaml:"ops"`         // operations acknowledged
	Fired       string            `yaml:"fired"`       // the trigger of this name has fired
	Terms       int               `yaml:"terms"`       // the highest term has risen by this much
	LostTerms   int               `yaml:"lost_terms"`  // terms have begun and ended without a leader
	Campaigning selector.Selector `yaml:"campaigning"` // one of these has asked for votes or pre-votes
	Leader      selector.Selector `yaml:"leader"`      // one of these leads
	Elected     selector.Selector `yaml:"elected"`     // one of these has been elected, and leads
	NotLeader   selector.Selector `yaml:"not_leader"`  // none of these leads
	Truncated   selector.Selector `yaml:"truncated"`   // all of these have removed entries from the end of their logs
	Tail        LogCondition      `yaml:"tail"`        // each has at least this many uncommitted entries
	Behind      LogCondition      `yaml:"behind"`      // each lacks at least this many committed entries
	Lagging     LogCondition      `yaml:"lagging"`     // the commit index of one of these is at least this far below the highest
	Commits     int               `yaml:"commits"`     // entries committed
	Compacted   Compacted         `yaml:"compacted"`
	Snapshot    selector.Selector `yaml:"snapshot"`  // all of these have taken a snapshot
	Receiving   selector.Selector `yaml:"receiving"` // all of these have a part of a leader's snapshot, and not all of it
	Installed   selector.Selector `yaml:"installed"` // all of these have installed a leader's snapshot
	Voters      selector.Selector `yaml:"voters"`    // exactly these are voters, no change is under way, and those that run know it
	CaughtUp    selector.Selector `yaml:"caught_up"` // all of these have committed everything that any node has committed
	Printed     Printed           `yaml:"printed"`
	Exited      Exited            `yaml:"exited"`
	Quiet       yamlfile.Duration `yaml:"quiet"`  // no term begins for this long, counted from when everything else holds
	Steady      bool              `yaml:"steady"` // the load has shown which requests of services are regular
}

func (*Await) Key() string  { return "await" }
func (*Await) Does() string { return "waits until all [conditions](#await) hold" }

func (a *Await) Needs() []system.Ability {
	var all []system.Ability
	for _, c := range []struct {
		given bool
		need  system.Ability
	}{
		{a.Fired != "", system.Messages},
		{a.Steady, system.Services},
		{a.Receiving.Given(), system.Receiving},
		{a.Terms > 0 || a.LostTerms > 0 || a.Quiet > 0, system.Term},
		{a.Leader.Given() || a.Elected.Given() || a.NotLeader.Given() || a.LostTerms > 0 || a.Quiet > 0, system.Leader},
		{a.Elected.Given() || a.NotLeader.Given(), system.Elections},
		{a.Commits > 0 || a.CaughtUp.Given() || a.Lagging.Of.Given(), system.Commit},
		{
			a.Campaigning.Given() || a.Truncated.Given() || a.Tail.Of.Given() || a.Behind.Of.Given() || a.Compacted.Of.Given() ||
				a.Snapshot.Given() || a.Installed.Given() || a.Voters.Given(), system.EventLog,
		},
	} {
		if c.given {
			all = append(all, c.need)
		}
	}
	return all
}

// Stretched implements [stage.Stretchable].
func (a *Await) Stretched(stretch func(time.Duration) time.Duration) stage.Action {
	longer := *a
	longer.Quiet = yamlfile.Duration(stretch(time.Duration(a.Quiet)))
	return &longer
}

// LogCondition is about a number of entries in the logs of nodes.
type LogCondition struct {
	Of      selector.Selector `yaml:"of"`
	Entries int               `yaml:"entries"`
}

// Compacted holds when each node in Of has compacted its log beyond the last entry of every node in Past. The nodes in Past then need a
// snapshot to catch up.
type Compacted struct {
	Of   selector.Selector `yaml:"of"`
	Past selector.Selector `yaml:"past"`
}

// Exited holds when the processes of the nodes in Of have ended by themselves with an error.
type Exited struct {
	Of     selector.Selector `yaml:"of"`
	Saying string            `yaml:"saying"` // text that the exit status or the last line of standard error must contain
}

// Binds reports whether the await has a condition that a single node can meet. The step's `as` can then name that node.
func (a *Await) Binds() bool {
	return a.Elected.Given() || a.Leader.Given() || a.Campaigning.Given() || a.Lagging.Of.Given() || a.Printed.Of.Given()
}

func (a *Await) Validate(v stage.Value) {
	if reflect.ValueOf(*a).IsZero() {
		v.Wrong("names no condition: choose from %s", yamlfile.Join(yamlfile.Keys(reflect.TypeFor[Await]())))
	}
	validateConditions(v, reflect.ValueOf(*a))
	if _, err := a.Printed.pattern(); err != nil {
		v.At("printed", "line").Wrong("%v", err)
	}
	if a.Fired != "" {
		v.At("fired").NamesStep(a.Fired, "trigger", func(a stage.Action) bool { return a.Key() == "trigger" })
	}
	if within := cmp.Or(v.Step.Within, system.UsualPatience); time.Duration(a.Quiet) >= within {
		v.At("quiet").Wrong("%v must be shorter than the time limit of the step, %v: increase `within`", time.Duration(a.Quiet), within)
	}
}

// validateConditions validates those fields of a struct that the scenario file sets. If such a field is itself a struct, the file must set all of
// its fields.
func validateConditions(v stage.Value, of reflect.Value) {
	for i, key := range yamlfile.Keys(of.Type()) {
		at := v.At(key)
		if !at.Given() {
			continue
		}
		switch condition := of.Field(i).Interface().(type) {
		case selector.Selector:
			at.FixedNodes(condition)
		case int:
			at.Between(condition, 1, 1<<30)
		case LogCondition, Compacted, Printed, Exited:
			parts := reflect.ValueOf(condition)
			for j, part := range yamlfile.Keys(parts.Type()) {
				if parts.Field(j).IsZero() {
					at.Wrong("the key %s is missing", part)
				}
			}
			validateConditions(at, parts)
		}
	}
}

// Do waits for each condition in turn. Each may take the step's time limit, and longer while the cluster gets nearer to it.
func (a *Await) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := a.awaitAll(ctx, s, st)
	return nodes, stage.ExplainMisses(ctx, s, err)
}

func (a *Await) awaitAll(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if err := awaitOps(ctx, s, a.Ops, st.Within); err != nil {
		return nil, err
	}
	if err := awaitFired(ctx, s, a.Fired, st.Within); err != nil {
		return nil, err
	}
	last := uint64(0)
	if a.Compacted.Of.Given() {
		var err error
		if last, err = lastLogIndex(ctx, s); err != nil {
			return nil, err
		}
	}
	excused := s.Nodes(func(e cluster.Endpoint) bool { return !s.ShowsCommit(e) })
	conditions, err := a.conditions(s.Mark.Snapshot, last, s.Pool(stage.IsPresent), append(excused, s.Ledger.Damaged()...)...)
	if err != nil {
		return nil, err
	}
	for _, c := range conditions {
		c.mustHappen = c.mustHappen && (s.Load != nil || !c.needsWrites) // test commands need not write
		if err := c.await(ctx, s.Cluster, st.Within); err != nil {
			return nil, err
		}
	}
	if err := awaitReceiving(ctx, s, a.Receiving, st.Within); err != nil {
		return nil, err
	}
	printer, err := awaitPrinted(ctx, s, a.Printed, st.Within)
	if err != nil {
		return nil, err
	}
	if err := awaitExit(ctx, s, a.Exited, st.Within); err != nil {
		return nil, err
	}
	if err := awaitQuiet(ctx, s, time.Duration(a.Quiet)); err != nil {
		return nil, err
	}
	if drivers, can := s.Drivers.(stage.Observed); can && a.Steady {
		if err := drivers.AwaitRegular(ctx); err != nil {
			return nil, err
		}
	}
	if printer != "" {
		return []string{printer}, nil
	}
	return lastBy(conditions, s.Cluster.Snapshot()), nil
}

// lastBy finds the last condition that a single node can meet, and returns that node. It returns nil if there is none.
func lastBy(conditions []condition, now cluster.Snapshot) []string {
	for _, c := range slices.Backward(conditions) {
		if c.by == nil {
			continue
		}
		if node := c.by(now); node != "" {
			return []string{node}
		}
		return nil
	}
	return nil
}
