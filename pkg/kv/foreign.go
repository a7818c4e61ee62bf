package kv

import (
	"context"
	"errors"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft"
)

// warningError is the result of a health check that passes, but has something to report.
type warningError struct{ error }

// secondCluster returns the second cluster that this node has met, or nil.
func secondCluster(st raft.Status) *overview.SecondCluster {
	if len(st.ForeignPeers) == 0 {
		return nil
	}
	return &overview.SecondCluster{Peers: st.ForeignPeers, Outsiders: st.Outsiders, Unrelated: st.Unrelated, FoundsNothing: st.FoundsNothing}
}

// wiped returns the members that this node has seen without their data, or nil.
func wiped(st raft.Status) *overview.Wiped {
	if len(st.WipedPeers) == 0 {
		return nil
	}
	return &overview.Wiped{Peers: st.WipedPeers}
}

// checkCluster reports a second cluster. A node with a leader stays ready, or a stray node could take a healthy cluster out of service.
func (s *Service) checkCluster(context.Context) error {
	st := s.replica.Status()
	second := secondCluster(st)
	if second == nil {
		return nil
	}
	err := errors.New(second.Describe(st.ID))
	if st.Leader != "" {
		return warningError{err}
	}
	return err
}
