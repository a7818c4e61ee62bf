package stage

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
)

// ProcessAction is an action whose step can have the key `process`.
type ProcessAction interface {
	// DoProcess is like Do, but acts only on the process that Step.Process names.
	DoProcess(ctx context.Context, s *Stage, st Step) ([]string, error)
}

// PickParts returns the selected nodes and their processes that the step names. Roles choose among the nodes on which these processes are in
// one of the states.
func (s *Stage) PickParts(ctx context.Context, st Step, sel selector.Selector, states ...cluster.State) ([]string, []cluster.Part, error) {
	of := func(nodes ...string) (parts []cluster.Part) {
		for _, node := range nodes {
			names := []string{st.Process}
			if st.Process == system.OtherProcesses {
				names = s.System.Of(max(0, slices.Index(s.Cluster.Nodes(), node))).ProcessNames()[1:]
			}
			for _, name := range names {
				parts = append(parts, cluster.Part{Node: node, Process: name})
			}
		}
		return parts
	}
	possible := s.Cluster.Parts().In(states...)
	nodes, err := s.Pick(ctx, st, sel, func(e cluster.Endpoint) bool {
		return len(of(e.ID)) > 0 && !slices.ContainsFunc(of(e.ID), func(p cluster.Part) bool { return !slices.Contains(possible, p) })
	})
	return nodes, of(nodes...), err
}

// BeginOnParts is like Begin for a fault of single processes. Its entry has no nodes, because their other processes may still answer.
func (s *Stage) BeginOnParts(ctx context.Context, f Fault, st Step, parts []cluster.Part) (*Entry, error) {
	var words []string
	for _, p := range parts {
		words = append(words, p.String())
	}
	e, err := s.Begin(ctx, f, st, Target{Text: "the process " + strings.Join(words, ", ")})
	if err == nil {
		e.Parts = slices.Clone(parts)
	}
	return e, err
}

// BringBack restarts or resumes single processes, and ends the faults whose processes then all run.
func (s *Stage) BringBack(ctx context.Context, by Ending, parts []cluster.Part) (err error) {
	for _, e := range slices.Concat(s.Ledger.EndedBy(ByRestart), s.Ledger.EndedBy(ByResume)) {
		if i := slices.IndexFunc(parts, func(p cluster.Part) bool { return slices.Contains(e.Down, p.Node) }); i >= 0 {
			return fmt.Errorf("cannot %s only the process %s, because %s has hit the whole node: remove the key process", by, parts[i], e.Name)
		}
	}
	s.Ledger.Wake(s.Cluster, s.served(parts))
	if by == ByRestart {
		s.noteKillsOf(func(p cluster.Part) bool { return slices.Contains(parts, p) })
		err = s.notRestarted(s.Cluster.Parts().Restart(ctx, parts), nil, parts)
	} else {
		err = s.Cluster.Parts().Resume(parts)
	}
	if err != nil {
		return err
	}
	var over []*Entry
	for _, e := range s.Ledger.Open() {
		if len(e.Parts) == 0 || by == ByResume && e.Action.EndedBy() != by {
			continue
		}
		if e.Parts = slices.DeleteFunc(e.Parts, func(p cluster.Part) bool { return slices.Contains(parts, p) }); len(e.Parts) == 0 {
			over = append(over, e)
		}
	}
	return s.measure(ctx, over)
}
