package stage

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// Damaged returns the nodes that have a damaged file. They may refuse to start, exit, or stay behind.
func (l *Ledger) Damaged() (nodes []string) {
	for _, e := range l.EndedBy(ByJoin) {
		nodes = append(nodes, e.Down...)
	}
	return nodes
}

// SplitDamaged returns those of the nodes that have no damaged file, and the others.
func (l *Ledger) SplitDamaged(nodes []string) (healthy, damaged []string) {
	all := l.Damaged()
	for _, n := range nodes {
		if slices.Contains(all, n) {
			damaged = append(damaged, n)
		} else {
			healthy = append(healthy, n)
		}
	}
	return healthy, damaged
}

// Tell adds a line to what the report says about the fault.
func (e *Entry) Tell(s *Stage, line string) {
	s.Log.Info("fault", "fault", e.Name, "detail", line)
	e.Details = append(e.Details, line)
	s.Record(e)
}

// restartDamaged starts a damaged node, and gives it up if it does not become ready.
func restartDamaged(ctx context.Context, s *Stage, node string) error {
	s.Ledger.Wake(s.Cluster, []string{node})
	s.NoteKills([]string{node})
	err := s.Cluster.Restart(ctx, []string{node})
	switch {
	case err == nil:
		return s.Back(ctx, ByRestart, []string{node})
	case ctx.Err() != nil:
		return err
	}
	return GiveUp(ctx, s, node, fmt.Sprintf("did not start, which is its right (%v)", err))
}

// CanReplace reports whether [GiveUp] brings nodes of a system back.
func CanReplace(sys *system.System) bool {
	return sys.Has(system.Can(system.ActionAdd), system.Can(system.ActionRemove))
}

// GiveUp does what an operator does with a damaged node: it removes the node, wipes it and adds it again. If the system cannot do that,
// the node is left out. "why" follows the node's name in the report.
func GiveUp(ctx context.Context, s *Stage, node, why string) error {
	if !CanReplace(s.System) {
		return LeaveOut(s, node, why)
	}
	if err := retire(s, node, why+", and is replaced"); err != nil {
		return err
	}
	// No error of this is a Late: the system has not promised a time for it.
	ctx, cancel := context.WithTimeout(ctx, 3*s.System.Patience())
	defer cancel()
	one := []string{node}
	known := Directories(ctx, s)
	_, err := s.ChangeMembers(ctx, nil, one)
	if err == nil {
		err = s.Cluster.Wipe(one, known)
	}
	if err == nil && !s.AddsBeforeStart() {
		err = s.Join(ctx, one)
	}
	if err == nil {
		_, err = s.ChangeMembers(ctx, one, nil)
	}
	if err != nil {
		return fmt.Errorf("replace the damaged node %s: %w", node, err)
	}
	return nil
}

// LeaveOut ends a damaged node for the rest of the run.
func LeaveOut(s *Stage, node, why string) error { return retire(s, node, why+", and is left out") }

func retire(s *Stage, node, why string) error {
	for _, e := range s.Ledger.EndedBy(ByJoin) {
		if slices.Contains(e.Down, node) {
			e.Tell(s, node+" "+why)
		}
	}
	return s.Cluster.Retire(node)
}

// directoryReader is a driver of a system whose members record the id of each other's data directory.
type directoryReader interface {
	Directories(ctx context.Context, node load.Node) (map[string]string, error)
}

// Directories asks the running nodes for the id of each member's data directory, for a wipe. Ids that no node knows are missing.
func Directories(ctx context.Context, s *Stage) map[string]string {
	known := map[string]string{}
	reader, ok := s.Driver.(directoryReader)
	if !ok {
		return known
	}
	for _, n := range s.Nodes(IsRunning) {
		ids, _ := reader.Directories(ctx, load.Node{ID: n, URL: s.Endpoint(n).URL}) // another node may know them
		for member, id := range ids {
			known[member] = cmp.Or(known[member], id)
		}
	}
	return known
}
