package control

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// roundPause keeps a repetition from spinning once its faults are gone.
const roundPause = yamlfile.Duration(100 * time.Millisecond)

// disturbs reports whether a step is a fault, or ends a process as one does.
func disturbs(st *plan.Step) bool {
	switch st.Action.(type) {
	case stage.Fault, *step.Restart, *step.Wipe:
		return true
	}
	return false
}

// withoutFaults returns the plan of a control run. It keeps the settings, the load and the work of an operator, and lasts as long as the
// failed run. Its nodes run under the given instruments.
func withoutFaults(p *plan.Plan, sys *system.System, failed runfolder.Result, instruments []string) (*plan.Plan, error) {
	needs := slices.Clone(p.Requires)
	if p.NeedsProxy(sys) {
		sys, needs = sys.WithoutMachines(), append(needs, string(system.Proxy))
	}
	c := plan.WithoutStrides(p).Fit(sys)
	c.Name, c.Description = "control", "The load of a failed run, without its faults."
	c.Requires, c.Cluster.Nodes, c.Cluster.Instruments = needs, p.Cluster.Nodes, instruments
	c.Cluster.TrueTime = sys.LongestTimeout > 0 && !slices.Contains(instruments, "skips")
	if i := slices.IndexFunc(failed.Skips, func(s record.Skip) bool { return s.For != "" }); i >= 0 {
		failed.End = min(failed.End, failed.Skips[i].From)
	}
	s := stripper{
		failed: failed, bare: len(instruments) == 0, disturbed: plan.HasStep(c, disturbs),
		wipes: plan.HasStep(c, func(st *plan.Step) bool { return st.Key() == (&step.Wipe{}).Key() }),
	}
	if c.Timeline = s.steps(c.Timeline, false); s.disturbed { // the remaining steps find another state than they were written for
		c.BestEffort, c.KeepGoing = true, false
		c.Timeline = append(c.Timeline, plan.Step{Action: new(step.LoadResume), At: s.since(failed.End)})
		if c.Load.Off {
			c.Timeline[len(c.Timeline)-1].Action = new(step.LoadPause)
		}
		if b := c.Expect.Elections; b != nil {
			c.Expect.Elections = &plan.Bounds{Max: b.Max}
		}
	}
	return c.Checked()
}

// stripper takes the faults out of steps.
type stripper struct {
	failed    runfolder.Result
	bare      bool // no step may need an instrument
	disturbed bool // the plan has faults
	wipes     bool // its changes of members then replace the wiped nodes
}

func (s stripper) since(when int64) yamlfile.Duration {
	if s.failed.Start == 0 {
		return 0
	}
	return yamlfile.Duration(max(0, time.Duration(when-s.failed.Start)).Round(time.Millisecond))
}

// fault returns the first fault that a step has begun in the failed run; the zero value if there is none.
func (s stripper) fault(name string) check.Fault {
	if i := slices.IndexFunc(s.failed.Faults, func(f check.Fault) bool { return f.Name == name }); i >= 0 {
		return s.failed.Faults[i]
	}
	return check.Fault{}
}

// steps returns those that remain. They begin about when they began in the failed run.
func (s stripper) steps(all []plan.Step, repeated bool) (kept []plan.Step) {
	var at, after yamlfile.Duration
	for _, st := range all {
		at, after = max(at, st.At), after+st.After
		when := s.fault(st.Name).From
		if heal, ok := st.Action.(*fault.Heal); ok {
			when = s.fault(string(*heal)).To
		}
		if !repeated {
			at = max(at, s.since(when))
		}
		next := plan.Step{ID: st.Seed(), As: st.As, At: at, After: after, Within: st.Within}
		if st.Repeat != nil {
			next.Repeat = s.repeat(*st.Repeat)
		} else if next.Action = s.action(st); next.Action == nil && st.As != "" {
			next.Action = s.bind(st)
		}
		if next.Action != nil || next.Repeat != nil {
			kept, at, after = append(kept, next), 0, 0
		}
	}
	return kept
}

func (s stripper) repeat(r plan.Repeat) *plan.Repeat {
	if r.Steps = s.steps(r.Steps, true); len(r.Steps) == 0 {
		return nil
	}
	if s.disturbed {
		length := max(roundPause, s.since(s.failed.End))
		r.Steps[0].After, r.For = max(r.Steps[0].After, roundPause), min(cmp.Or(r.For, length), length)
	}
	return &r
}

// action returns what remains of a step's action; nil: nothing.
func (s stripper) action(st plan.Step) stage.Action {
	if st.Attempt && st.As == "" { // it has run the suite, although the load rested
		return new(step.LoadResume)
	}
	switch a := st.Action.(type) {
	case *fault.Failpoint:
		if a.During != "" && a.During != cluster.DuringFirstStart && a.During != cluster.DuringRestart {
			return &step.Act{Action: a.During, On: a.Of}
		}
	case *step.Await:
		if !s.disturbed {
			return a
		} else if a.Ops > 0 && st.As == "" { // other conditions wait for what a fault does
			return &step.Await{Ops: a.Ops}
		}
	case *step.Survey, *step.Sync, *step.Skip:
		if !s.bare {
			return a
		}
	case *step.Start, *step.Members:
		if !s.wipes {
			return a
		}
	case *step.Bind, *step.Act, *step.Transfer, *step.Snapshot, *step.Load, *step.Fill, *step.Pin, *step.Unpin:
		return a
	}
	return nil
}

// bind names nodes in place of a step that is left out.
func (s stripper) bind(st plan.Step) stage.Action {
	if nodes := s.fault(st.Name).Nodes; len(nodes) > 0 && !slices.Contains(nodes, "n0") { // a scenario counts from n1
		return &step.Bind{Targeted: stage.Targeted{Selector: selector.Of(nodes...)}}
	}
	return &step.Bind{Targeted: stage.On("1 all")}
}
