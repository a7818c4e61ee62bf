package cluster

import "whitewater/internal/tracer"

// giveTracer gives a node a tracer, unless it has one. All later processes of the node and its sides are traced.
func (s *starter) giveTracer(n *Node) error {
	if n.tracer != nil {
		return nil
	}
	t, err := tracer.New()
	s.roster.mu.Lock()
	defer s.roster.mu.Unlock()
	n.tracer = t
	return err
}
