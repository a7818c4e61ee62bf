package cluster

import (
	"whitewater/internal/instrument/tracer"
)

// giveTracer gives a node a tracer, unless it has one. All later processes of the node and its sides are traced.
func (s *starter) giveTracer(n *Node) error {
	if n.tracer != nil {
		return nil
	}
	t, err := s.newTracer(n.ID)
	if err != nil {
		return err
	}
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.tracer = t
	return nil
}

func (s *starter) newTracer(node string) (*tracer.Tracer, error) {
	t, err := tracer.New()
	if err == nil {
		t.OnDifference(func(d tracer.Difference) { s.differ(d.Record(node)) })
		go t.Guard(s.opts.Interrupted)
	}
	return t, err
}

// closeTracer ends the tracer of a node. If that has ended early, it is an error only for a caller who has not been told.
func (s *starter) closeTracer(n *Node) error {
	if n.tracer == nil {
		return nil
	}
	if err := n.tracer.Close(); s.opts.OnDifference == nil {
		return err
	}
	return nil
}
