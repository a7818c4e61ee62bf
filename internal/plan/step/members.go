package step

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Members changes the members, all at once if the system can. The step ends when the change is complete.
type Members struct {
	Add    selector.Selector `yaml:"add"`
	Remove selector.Selector `yaml:"remove"`
	Begin  bool              `yaml:"begin"` // end the step early, as soon as a node has the change in its log
}

func (*Members) Key() string { return "members" }
func (*Members) Does() string {
	return "changes the [members](#members), all at once if the system can"
}

func (m *Members) Needs() []system.Ability {
	all := slices.Concat(m.Add.Needs(), m.Remove.Needs())
	if m.Add.Given() {
		all = append(all, system.Can(system.ActionAdd))
	}
	if m.Remove.Given() {
		all = append(all, system.Can(system.ActionRemove))
	}
	if m.Begin {
		all = append(all, system.EventLog)
	}
	return all
}

func (m *Members) Validate(v stage.Value) {
	v.At("add").OptionalNodes(m.Add)
	v.At("remove").OptionalNodes(m.Remove)
	if !m.Add.Given() && !m.Remove.Given() {
		v.Wrong("changes nothing: name nodes to add or to remove")
	}
}

func (m *Members) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	c := memberChange{since: s.Cluster.Snapshot().Configuration().Index}
	var err error
	if m.Add.Given() {
		if c.add, err = s.Pick(ctx, st, m.Add, stage.AnyNode); err != nil {
			return nil, err
		}
	}
	if m.Remove.Given() {
		if c.remove, err = s.Pick(ctx, st, m.Remove, stage.AnyNode); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	s.SetMark()
	if s.System.Has(system.EventLog) {
		err = m.watch(ctx, s, c)
	} else if _, err = s.ChangeMembers(ctx, c.add, c.remove); err != nil {
		return nil, fmt.Errorf("%s: %w", c, err)
	}
	return nil, stage.TimedOut(err, c.String(), st.Within, stage.MustHappen)
}

// watch asks for a change until the events of the nodes show it.
func (m *Members) watch(ctx context.Context, s *stage.Stage, c memberChange) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	asked := make(chan error, 1)
	go func() {
		_, err := s.ChangeMembers(ctx, c.add, c.remove)
		if _, refused := errors.AsType[*stage.Refusal](err); refused {
			stop() // the change will not happen
		}
		asked <- err
	}()
	err := s.Cluster.Await(ctx, c.String(), func(s cluster.Snapshot) bool { return c.isComplete(s) || m.Begin && c.hasBegun(s) })
	if m.Begin || !s.AddsBeforeStart() && !s.System.Actions[system.ActionRemove].Has(system.ProcessStop) {
		stop() // otherwise the action has a process left to start or to stop
	}
	if failed := <-asked; err != nil && failed != nil && !errors.Is(failed, ctx.Err()) {
		return fmt.Errorf("%s: %w", c, failed)
	}
	return err
}

// memberChange is a change of members that a step asks for.
type memberChange struct {
	add, remove []string
	since       uint64 // index of the configuration before the change
}

func (c memberChange) String() string {
	var words []string
	if len(c.add) > 0 {
		words = append(words, "adding "+strings.Join(c.add, ", "))
	}
	if len(c.remove) > 0 {
		words = append(words, "removing "+strings.Join(c.remove, ", "))
	}
	return strings.Join(words, " and ")
}

// isComplete reports whether the newest committed configuration is the result of the change.
func (c memberChange) isComplete(s cluster.Snapshot) bool {
	now := s.Configuration()
	isVoter := func(n string) bool { return slices.Contains(now.IDs(observe.Voter), n) }
	return now.Settled() && now.Index > c.since &&
		!slices.ContainsFunc(c.add, func(n string) bool { return !isVoter(n) }) && !slices.ContainsFunc(c.remove, isVoter)
}

// hasBegun reports whether a running node has the change in its log.
func (c memberChange) hasBegun(s cluster.Snapshot) bool {
	for _, v := range s.Views {
		now := v.Configuration
		joining, leaving := now.IDs(observe.Joining), now.IDs(observe.Leaving)
		if v.Running && now.Index > c.since && slices.Equal(joining, c.add) && slices.Equal(leaving, c.remove) {
			return true
		}
	}
	return false
}
