package stage

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// NotRestarted is the error of a process that was started again and did not become ready. If nothing else can have hindered it, it wraps
// a [Violation] or a [Late].
type NotRestarted struct {
	NotReady *cluster.NotReadyError
	cause    error
}

func (e *NotRestarted) Error() string { return "a node did not start again: " + e.cause.Error() }
func (e *NotRestarted) Unwrap() error { return e.cause }

// notRestarted classifies the error of a restart of whole nodes or of single processes. Errors of the harness stay as they are.
func (s *Stage) notRestarted(err error, nodes []string, parts []cluster.Part) error {
	notReady, ok := errors.AsType[*cluster.NotReadyError](err)
	if !ok {
		return err
	}
	if why := s.hindrance(nodes, parts); why != "" {
		return &NotRestarted{notReady, fmt.Errorf("%w; but %s, which can cause that", err, why)}
	}
	if notReady.Exited {
		return &NotRestarted{notReady, Violated("%v", err)}
	}
	return &NotRestarted{notReady, TooLate("%v", err)}
}

// AfterFirstCrash classifies an error of [cluster.Start]: a node must start again after a crash in its first start, too, and after a
// request of that start has failed.
func AfterFirstCrash(err error) error {
	if disturbed, ok := errors.AsType[*cluster.DisturbedError](err); ok {
		return &NotRestarted{disturbed.NotReady, TooLate("%v", err)}
	}
	switch crashed, ok := errors.AsType[*cluster.CrashedError](err); {
	case !ok:
		return err
	case crashed.NotReady.Exited:
		return &NotRestarted{crashed.NotReady, Violated("%v", err)}
	default:
		return &NotRestarted{crashed.NotReady, TooLate("%v", err)}
	}
}

// hindrance says what may keep a sound node from starting, for example because it waits for a majority; "" if nothing does.
func (s *Stage) hindrance(nodes []string, parts []cluster.Part) string {
	for _, e := range s.Ledger.Open() {
		if e.Action.EndedBy() != ByRestart && !e.Spent || slices.ContainsFunc(e.Parts, func(p cluster.Part) bool {
			return !slices.Contains(parts, p) && !slices.Contains(nodes, p.Node)
		}) {
			return e.Name + " was still active"
		}
	}
	restarted, members := slices.Clone(nodes), s.Cluster.Members()
	for _, p := range parts {
		restarted = append(restarted, p.Node)
	}
	for _, n := range restarted {
		if !slices.Contains(members, n) {
			return n + " is not a member"
		}
	}
	for _, n := range members {
		if !slices.Contains(restarted, n) && !IsRunning(s.Endpoint(n)) {
			return n + " was not running"
		}
	}
	return ""
}

// NoteKills records that the living processes of nodes are about to be killed for a restart. No fault tells the report about such a kill.
func (s *Stage) NoteKills(nodes []string) {
	s.noteKillsOf(func(p cluster.Part) bool { return slices.Contains(nodes, p.Node) })
}

func (s *Stage) noteKillsOf(chosen func(cluster.Part) bool) {
	for _, p := range cluster.Living(s.Cluster) {
		if !chosen(p) {
			continue
		}
		kill := runfolder.Kill{Node: p.Node, Mono: record.Monotonic()}
		if p.Process != system.MainProcess {
			kill.Process = p.Process
		}
		s.Journal.Add(runfolder.Entry{Kill: &kill})
	}
}

// RestartExited starts those processes of the nodes that have exited by themselves. It leaves alone what runs, and what a fault keeps down.
func (s *Stage) RestartExited(ctx context.Context, nodes []string) error {
	living := cluster.Living(s.Cluster)
	var whole []string
	var parts []cluster.Part
	for _, p := range s.Cluster.Parts().In(cluster.Down) {
		switch {
		case !slices.Contains(nodes, p.Node) || s.Ledger.keepsDown(p):
		case slices.ContainsFunc(living, func(other cluster.Part) bool { return other.Node == p.Node }):
			parts = append(parts, p)
		case !slices.Contains(whole, p.Node):
			whole = append(whole, p.Node)
		}
	}
	if len(whole) > 0 {
		if err := s.Restart(ctx, whole); err != nil {
			return err
		}
	}
	if len(parts) == 0 {
		return nil
	}
	return s.BringBack(ctx, ByRestart, parts)
}

// keepsDown reports whether an active fault has ended a process, or has paused its whole node.
func (l *Ledger) keepsDown(p cluster.Part) bool {
	return slices.ContainsFunc(slices.Concat(l.EndedBy(ByRestart), l.EndedBy(ByResume)), func(e *Entry) bool {
		return slices.Contains(e.Down, p.Node) || slices.Contains(e.Parts, p)
	})
}
