package kv

import (
	"context"
	"errors"
	"net/http"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// maxTransferBytes limits the body of a transfer.
const maxTransferBytes = 4 << 10

// snapshot handles POST /v1/snapshot: this node takes a snapshot and compacts its log.
func (s *Service) snapshot(w http.ResponseWriter, _ *http.Request) error {
	switch err := s.replica.TakeSnapshot(); {
	case errors.Is(err, raft.ErrSnapshot):
		return reject(http.StatusConflict, "snapshot_in_progress", "%v", err)
	case err != nil:
		return unavailable("stopping", "%v", err)
	}
	writeJSON(w, http.StatusAccepted, struct{}{})
	return nil
}

// transferBody is the response to a transfer.
type transferBody struct {
	Leader protocol.NodeID `json:"leader"`
	Term   protocol.Term   `json:"term"`
}

// transfer handles POST /v1/leader/transfer. It responds when the new leader is known.
func (s *Service) transfer(w http.ResponseWriter, r *http.Request) error {
	var request struct {
		To protocol.NodeID `json:"to"` // empty: the leader chooses
	}
	if err := readJSON(w, r, maxTransferBytes, `empty or {"to":"NAME"}`, &request); err != nil {
		return err
	}
	before := s.replica.Status()
	if before.Role != protocol.Leader {
		return notLeader(before)
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.options.RequestTimeout)
	defer cancel()
	if err := s.replica.TransferLeadership(ctx, request.To); err != nil {
		return s.notTransferred(r, before, request.To, err)
	}
	after, err := s.awaitLeader(ctx, before.Term)
	if err != nil {
		return err
	}
	s.setHeaders(w)
	writeJSON(w, http.StatusOK, transferBody{Leader: after.Leader, Term: after.Term})
	return nil
}

// notTransferred returns the response for a transfer that failed.
func (s *Service) notTransferred(r *http.Request, before raft.Status, to protocol.NodeID, err error) *rejection {
	switch {
	case errors.Is(err, raft.ErrNotLeader):
		return notLeader(s.replica.Status())
	case errors.Is(err, raft.ErrTransferring):
		return reject(http.StatusConflict, "transfer_in_progress", "%v", err)
	case errors.Is(err, raft.ErrTransferTarget) && to == before.ID:
		return badRequest("to=%q: this node leads already", to)
	case errors.Is(err, raft.ErrTransferTarget):
		return badRequest("to=%q: %v; the members are %v", to, err, before.Configuration.IDs())
	case errors.Is(err, raft.ErrTransferSilent): // clients know this code and error from a transfer that was tried
		return reject(http.StatusGatewayTimeout, "timeout", "%v", err)
	case errors.Is(err, raft.ErrStopped):
		return unknown(http.StatusGatewayTimeout, "stopping", "%v", err)
	}
	return unknown(http.StatusGatewayTimeout, "timeout", "%v", err)
}

// awaitLeader waits until this node knows a leader whose term is greater than the given one.
func (s *Service) awaitLeader(ctx context.Context, term protocol.Term) (raft.Status, error) {
	for {
		changed := s.leadership.next()
		if st := s.replica.Status(); st.Term > term && st.Leader != "" {
			return st, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return raft.Status{}, unknown(http.StatusGatewayTimeout, "timeout", "this node gave up leadership, and no new leader was known before the timeout")
		case <-s.replica.Done():
			return raft.Status{}, unknown(http.StatusGatewayTimeout, "stopping", "this node gave up leadership and then stopped")
		}
	}
}
