package stage

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// PickFor returns the selected nodes. Roles choose among the nodes on which the fault is possible.
func (s *Stage) PickFor(ctx context.Context, f Fault, st Step, sel selector.Selector, taken ...string) ([]string, error) {
	return s.Pick(ctx, st, sel, func(e cluster.Endpoint) bool { return f.Possible(s, e) }, taken...)
}

// Begin enters a fault in the ledger and the journal. Call it just before the fault acts.
func (s *Stage) Begin(ctx context.Context, f Fault, st Step, on Target) (*Entry, error) {
	var counts network.Hits
	if len(on.Affected) > 0 {
		var err error
		if counts, err = s.Cluster.Network().Hits(ctx); err != nil {
			return nil, err
		}
	}
	s.SetMark()
	s.Log.Info("fault begins", "fault", st.Name, "kind", f.Key(), "target", on.Text, "nodes", on.Nodes, "links", len(on.Affected))
	e := s.Ledger.begin(f, st, on, s.Mark.Snapshot, counts)
	s.Record(e)
	return e, nil
}

// BeginOnNodes picks the nodes of a fault, and calls Begin.
func (s *Stage) BeginOnNodes(ctx context.Context, f Fault, st Step, sel selector.Selector) (*Entry, error) {
	nodes, err := s.PickFor(ctx, f, st, sel)
	if err != nil {
		return nil, err
	}
	return s.Begin(ctx, f, st, Target{Text: sel.String(), Nodes: nodes})
}

// EnterPast enters a fault that is over. It needs no cluster, so it also serves after a start that has failed.
func (s *Stage) EnterPast(f Fault, past check.Fault) {
	e := &Entry{Fault: past, Action: f, number: len(s.Ledger.entries)}
	s.Ledger.entries = append(s.Ledger.entries, e)
	s.Record(e)
}

// Record writes the present state of faults to the journal.
func (s *Stage) Record(faults ...*Entry) {
	for _, e := range faults {
		if m, ok := e.Action.(Measuring); ok && e.To == 0 {
			m.Measure(s, e)
		}
		s.Journal.Add(runfolder.Entry{Fault: &runfolder.NumberedFault{Number: e.number, Fault: e.Fault}})
		s.Lookout.note(e)
	}
}

// Heal ends faults. Those of disks come last: their end may start nodes, which the others must not hinder.
func (s *Stage) Heal(ctx context.Context, faults ...*Entry) error {
	if err := linger(ctx, s, faults); err != nil {
		return err
	}
	s.SetMark()
	for _, ofDisks := range []bool{false, true} {
		for _, e := range faults {
			if e.HampersDisk() != ofDisks {
				continue
			}
			if err := e.Action.End(ctx, s, e); err != nil {
				return fmt.Errorf("heal %s: %w", e.Name, err)
			}
			e.Spent = true
		}
	}
	return s.measure(ctx, faults)
}

// Restart starts nodes again on their old directories, and ends the faults that kept them down. A process that runs is killed first.
func (s *Stage) Restart(ctx context.Context, nodes []string) error {
	nodes, damaged := s.Ledger.SplitDamaged(s.Ledger.withAlong(nodes))
	s.Ledger.Wake(s.Cluster, nodes)
	s.NoteKills(nodes)
	if err := s.Cluster.Restart(ctx, nodes); err != nil {
		return s.notRestarted(err, nodes, nil)
	}
	err := s.Back(ctx, ByRestart, nodes)
	for i := 0; i < len(damaged) && err == nil; i++ { // last, because the others must be there to replace them
		err = restartDamaged(ctx, s, damaged[i])
	}
	return err
}

// Resume continues paused nodes, and ends the faults that paused them.
func (s *Stage) Resume(ctx context.Context, nodes []string) error {
	s.Ledger.Wake(s.Cluster, nodes)
	lifted := record.Monotonic() // the nodes may answer before Resume returns
	if err := s.Cluster.Resume(nodes); err != nil {
		return err
	}
	over := s.Ledger.back(ByResume, nodes)
	for _, e := range over {
		e.lifted = lifted
	}
	return s.measure(ctx, over)
}

// Back ends the faults whose nodes are all running again, now that these nodes are.
func (s *Stage) Back(ctx context.Context, by Ending, nodes []string) error {
	return s.measure(ctx, s.Ledger.back(by, nodes))
}

// measure closes the entries of faults that are over, with their effects.
func (s *Stage) measure(ctx context.Context, faults []*Entry) error {
	counts, err := s.hits(ctx, faults)
	if err != nil {
		return err
	}
	for _, e := range faults {
		if e.To == 0 {
			e.end(s.Cluster.Snapshot(), counts)
			s.Log.Info("fault ends", "fault", e.Name, "effect", e.Effect)
			s.Record(e)
		}
	}
	return nil
}

// hits asks the network for its counts, if one of the faults acts on links.
func (s *Stage) hits(ctx context.Context, faults []*Entry) (network.Hits, error) {
	if !slices.ContainsFunc(faults, func(e *Entry) bool { return len(e.Affected) > 0 }) {
		return network.Hits{}, nil
	}
	return s.Cluster.Network().Hits(ctx)
}

// lastCountTime limits the wait for the network's counts at the end of a run. The proxy may be gone.
const lastCountTime = 2 * time.Second

// RecordUnfinished records the effects of the faults that are still active when the run ends. Call it while the network still runs.
func (s *Stage) RecordUnfinished() {
	ctx, cancel := context.WithTimeout(context.Background(), lastCountTime)
	defer cancel()
	for _, e := range s.Ledger.Open() {
		if err := s.countUnfinished(ctx, e); err != nil {
			s.Log.Warn("cannot count the effects of a fault", "fault", e.Name, "err", err)
		}
		s.Record(e)
	}
}

// RecordOutlasting records the effects that faults have had after their end. Call it before the nodes stop: what they send then proves nothing.
func RecordOutlasting(s *Stage) {
	for _, e := range s.Ledger.entries {
		if f, is := e.Action.(Outlasting); is && e.To != 0 && f.Outlasts() {
			f.Measure(s, e)
			s.Record(e)
		}
	}
}

func (s *Stage) countUnfinished(ctx context.Context, e *Entry) error {
	counts, err := s.hits(ctx, []*Entry{e})
	if err != nil {
		return err
	}
	e.count(s.Cluster.Snapshot(), counts)
	if f, ok := e.Action.(Counting); ok {
		return f.Count(ctx, s, e)
	}
	return nil
}

// Exited records that a node has exited by itself, as the scenario expected. It counts as hit by the fault f until it is started again.
func (s *Stage) Exited(f Fault, exit cluster.Exit) {
	s.Record(s.Ledger.exited(f, exit, s.Cluster.Snapshot()))
}
