package kv

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"whitewater/pkg/raft"
)

// writeResult responds to a write that took effect. It avoids encoding/json, because this is the most frequent response.
func writeResult(w http.ResponseWriter, result Result) {
	body := make([]byte, 0, 64)
	body = strconv.AppendUint(append(body, `{"index":`...), uint64(result.Position.Index), 10)
	body = strconv.AppendUint(append(body, `,"term":`...), uint64(result.Position.Term), 10)
	body = strconv.AppendUint(append(body, `,"revision":`...), uint64(result.Revision), 10)
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(append(body, "}\n"...)) // fails only if the client has gone
}

// putOperation returns the metric label of a PUT: cas if it has a condition.
func putOperation(r *http.Request) string {
	if r.Header.Get("If-Match") != "" || r.Header.Get("If-None-Match") != "" {
		return "cas"
	}
	return "put"
}

func (s *Service) put(w http.ResponseWriter, r *http.Request) error {
	return s.write(w, r, OpPut)
}

func (s *Service) append(w http.ResponseWriter, r *http.Request) error {
	values, err := query(r, "op")
	if err != nil {
		return err
	}
	if values.Get("op") != "append" {
		return badRequest("op=%q must be append", values.Get("op"))
	}
	return s.write(w, r, OpAppend)
}

func (s *Service) delete(w http.ResponseWriter, r *http.Request) error {
	return s.write(w, r, OpDelete)
}

// write changes one key.
func (s *Service) write(w http.ResponseWriter, r *http.Request, op Op) error {
	key, err := s.key(r)
	if err != nil {
		return err
	}
	c := Command{Op: op, Key: []byte(key)}
	if c.Session, c.Sequence, err = sessionHeaders(r); err != nil {
		return err
	}
	if c.Condition, c.Revision, err = condition(r); err != nil {
		return err
	}
	if op == OpAppend {
		c.Limit = uint64(s.options.MaxValueBytes)
	}
	if err := s.checkLength(r); err != nil {
		return err
	}
	if !s.replica.Leader().Self {
		return notLeader(s.replica.Status())
	}
	if op != OpDelete {
		if c.Value, err = s.body(w, r); err != nil {
			return err
		}
	}
	result, err := s.commitFor(w, r, c)
	if err != nil {
		return err
	}
	writeResult(w, result)
	return nil
}

func (s *Service) createSession(w http.ResponseWriter, r *http.Request) error {
	result, err := s.commitFor(w, r, s.newSession())
	if err != nil {
		return err
	}
	writeJSON(w, http.StatusCreated, map[string]string{"session": strconv.FormatUint(uint64(result.Position.Index), 10)})
	return nil
}

// newSession returns the command that creates a session.
func (s *Service) newSession() Command {
	return Command{Op: OpCreateSession, Limit: uint64(s.options.MaxSessions), TTL: uint64(s.options.SessionTTL.Milliseconds())}
}

func (s *Service) deleteSession(w http.ResponseWriter, r *http.Request) error {
	id, err := positive("session", strings.TrimPrefix(r.URL.Path, "/v1/sessions/"))
	if err != nil {
		return err
	}
	result, err := s.commitFor(w, r, Command{Op: OpDeleteSession, Session: id})
	if err != nil {
		return err
	}
	writeResult(w, result)
	return nil
}

// commitFor commits the command of an HTTP request, and sets the headers of the response.
func (s *Service) commitFor(w http.ResponseWriter, r *http.Request, c Command) (Result, error) {
	result, err := s.commit(s.deadlines.after(time.Now()), r.Context().Done(), c)
	if result.Position.Index > 0 {
		setPosition(w, result.Position)
	}
	if result.Replayed {
		w.Header().Set("Session-Replayed", "true")
	}
	return result, err
}

// commit proposes a command and waits until it is applied. It returns a rejection if that fails, or if the verdict is not Done.
// It stops waiting when ctx ends or the client disconnects. The caller signals a disconnect by closing `disconnected`, which may be nil.
func (s *Service) commit(ctx context.Context, disconnected <-chan struct{}, c Command) (Result, error) {
	p, err := s.propose(ctx, disconnected, c)
	if err != nil {
		return Result{}, err
	}
	return s.outcome(ctx, disconnected, p, c)
}

// propose is the first half of commit.
func (s *Service) propose(ctx context.Context, disconnected <-chan struct{}, c Command) (*proposal, error) {
	if err := s.awaitLogTime(ctx); err != nil {
		return nil, err
	}
	c.Time = s.machine.clock.next(s.options.Now())
	p, err := s.machine.proposals.propose(ctx, disconnected, s.replica, c.Session, c.Encode())
	if err != nil {
		return nil, s.notProposed(err)
	}
	return p, nil
}

// awaitProposal returns a rejection if it stops waiting before the proposal is resolved.
func (s *Service) awaitProposal(ctx context.Context, disconnected <-chan struct{}, p *proposal) error {
	select {
	case <-p.done: // true for most writes of a batch, and much cheaper than the select below
		return nil
	default:
	}
	select {
	case <-p.done:
		return nil
	case <-ctx.Done():
		return unknown(http.StatusGatewayTimeout, "timeout", "entry %s was not committed before the timeout", p.at)
	case <-disconnected:
		return unknown(http.StatusGatewayTimeout, "timeout", "the client disconnected before entry %s was committed", p.at)
	case <-s.replica.Done():
		return unknown(http.StatusGatewayTimeout, "stopping", "this node stopped before entry %s was committed", p.at)
	}
}

// outcome is the second half of commit.
func (s *Service) outcome(ctx context.Context, disconnected <-chan struct{}, p *proposal, c Command) (Result, error) {
	if err := s.awaitProposal(ctx, disconnected, p); err != nil {
		return Result{}, err
	}
	if p.err != nil {
		return Result{}, unknown(http.StatusGatewayTimeout, "leadership_lost", "entry %s: %v", p.at, p.err)
	}
	if p.result.Replayed {
		s.metrics.duplicates.Inc()
	}
	return p.result, rejected(p.result, c)
}

// awaitLogTime waits until this node knows the log's time, or knows that the log has no command yet. A node can become the leader
// before it has applied any command. Without this wait it would use its wall clock, and a wrong clock would expire all sessions.
func (s *Service) awaitLogTime(ctx context.Context) error {
	if s.machine.clock.lastTimestamp() != 0 {
		return nil
	}
	switch leader := s.replica.Leader(); {
	case !leader.Self:
		return notLeader(s.replica.Status())
	case s.machine.Applied().Term == leader.Term: // all entries of earlier leaders are applied
		return nil
	}
	return s.linearize(ctx)
}

// notProposed returns the response for a command that the replica did not accept.
func (s *Service) notProposed(err error) error {
	switch {
	case errors.Is(err, errInFlight):
		return unknown(http.StatusConflict, "in_flight", "%v: send the request again", err)
	case errors.Is(err, raft.ErrNotLeader):
		return notLeader(s.replica.Status())
	case errors.Is(err, raft.ErrTransferring):
		return unavailable("transferring", "%v", err)
	case errors.Is(err, raft.ErrOverloaded):
		return unavailable("overloaded", "%v", err)
	case errors.Is(err, raft.ErrDiskFull):
		r := reject(http.StatusInsufficientStorage, "disk_full", "%v: free some space, or lower --min-free-bytes", err)
		r.retryAfter = true
		return r
	case errors.Is(err, raft.ErrTooLarge):
		return tooLarge("%v", err)
	}
	return unavailable("stopping", "%v", err)
}

// rejected converts the verdict of an applied command to an error response. It returns nil for Done.
func rejected(result Result, c Command) error {
	switch result.Verdict {
	case Done:
		return nil
	case ConditionFailed:
		r := reject(http.StatusPreconditionFailed, "precondition_failed", "the key's revision is %d (0: the key does not exist)", result.Revision)
		r.body.Revision = &result.Revision
		return r
	case TooLarge:
		return tooLarge("the value would have more than %d bytes", c.Limit)
	case SessionGone:
		if c.Sequence > 0 { // an earlier attempt may have taken effect before the session expired
			return unknown(http.StatusGone, "session_expired", "session %d does not exist or has expired: read the key, and create a new session with POST /v1/sessions", c.Session)
		}
		return reject(http.StatusGone, "session_expired", "session %d does not exist or has expired: create a new one with POST /v1/sessions", c.Session)
	case SequenceReused:
		return reject(http.StatusUnprocessableEntity, "sequence_reused", "session %[2]d has used sequence %[1]d for another write: use the next number", c.Sequence, c.Session)
	case SequenceTooOld:
		return unknown(http.StatusConflict, "sequence_too_old", "session %d already has a write with a sequence above %d", c.Session, c.Sequence)
	case SessionsFull:
		return unavailable("overloaded", "all %d sessions are in use: delete one, or wait until one expires", c.Limit)
	}
	panic(fmt.Sprintf("unknown verdict %d", result.Verdict))
}
