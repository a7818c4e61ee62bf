package stage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/cluster/action"
	"whitewater/internal/system"
)

// retryPause is the time between two attempts of a call.
const retryPause = 50 * time.Millisecond

// Request asks for one of the actions in the system's file.
type Request struct {
	Action         string
	Target         string   // "" for the actions that have none
	Added, Removed []string // for system.ActionMembers
	// Leader, if set, is the only node that may answer the calls for the leader. Redirects are then not followed.
	Leader string
}

// Acted is what an action has done, even if it failed.
type Acted struct {
	Calls []system.Call     // the last attempt of each call, without placeholders
	Saved map[string]string // the values that the calls have saved
}

// Refusal is an answer that the system file marks as `refused`.
type Refusal = action.Refusal

// Act carries out an action. Each call is repeated until it succeeds, the system refuses it, or the context ends. The error is a
// [*Refusal] only if no earlier attempt can have taken effect. If no leader is known,
// the running members get the calls for the leader in turn. Use [Stage.ChangeMembers] for changes of the members.
func (s *Stage) Act(ctx context.Context, r Request) (Acted, error) {
	done := Acted{Saved: map[string]string{}}
	if can := system.Can(r.Action); !s.System.Has(can) {
		return done, fmt.Errorf("%s does not have %s", s.System.Name, can.Describe())
	}
	if points := s.Cluster.Failpoints(); system.IsUpkeep(r.Action) { // a failpoint can carry out only these
		points.Acting(r.Target, r.Action)
		defer points.Acting(r.Target, "")
	}
	for _, call := range s.System.Actions[r.Action] {
		var err error
		switch call.Process {
		case system.ProcessStart:
			s.Cluster.ChangeMembers([]string{r.Target}, nil) // its command line may list the members
			if !HasProcess(s.Endpoint(r.Target)) {
				err = s.Join(ctx, []string{r.Target})
			}
		case system.ProcessStop:
			if err = s.Cluster.Retire(r.Target); err == nil {
				err = s.Back(ctx, ByRestart, []string{r.Target})
			}
		default:
			err = s.repeat(ctx, r, call, &done)
		}
		if err != nil {
			return done, fmt.Errorf("action %s: %w", r.Action, err)
		}
	}
	return done, nil
}

// repeat makes one call until it succeeds.
func (s *Stage) repeat(ctx context.Context, r Request, call system.Call, done *Acted) error {
	tried, err := s.Cluster.Caller.Repeat(ctx, retryPause, r.Leader == "", func(attempt int) (system.Call, error) {
		on := s.callee(r, call, attempt)
		if on == "" {
			return system.Call{}, nil
		}
		return s.Cluster.Resolve(call, system.Arguments{On: on, Target: r.Target, Added: r.Added, Removed: r.Removed, Saved: done.Saved})
	})
	done.Calls = append(done.Calls, tried.Last)
	maps.Copy(done.Saved, tried.Saved)
	switch _, refused := errors.AsType[*Refusal](err); {
	case refused && tried.Failed != nil:
		return fmt.Errorf("%v; an earlier attempt may have taken effect: %w", err, tried.Failed)
	case err != nil && errors.Is(err, ctx.Err()):
		return fmt.Errorf("%w; the last attempt: %v", err, cmp.Or(tried.Failed, errors.New("no member runs")))
	}
	return err
}

// callee returns the node at which a call is made; "" if there is none now.
func (s *Stage) callee(r Request, call system.Call, attempt int) string {
	switch {
	case call.On != system.OnLeader && r.Target != "":
		return r.Target
	case r.Leader != "":
		return r.Leader
	}
	now := s.Cluster.Snapshot()
	if now.Views[r.Target].Group != "" {
		now = now.GroupOf(r.Target)
	}
	if leader := now.Leader(); leader != "" {
		return leader
	}
	running := slices.DeleteFunc(s.Voters(now), func(n string) bool { return !IsRunning(s.Endpoint(n)) })
	if len(running) == 0 {
		return ""
	}
	return running[attempt%len(running)]
}

// Join starts spares and wiped nodes without data.
func (s *Stage) Join(ctx context.Context, nodes []string) error {
	s.Ledger.Wake(s.Cluster, nodes)
	if err := s.Cluster.Join(ctx, nodes); err != nil {
		return err
	}
	return errors.Join(s.Back(ctx, ByRestart, nodes), s.Back(ctx, ByJoin, nodes))
}

// AddsBeforeStart reports whether ChangeMembers starts the nodes that it adds. Otherwise [Stage.Join] must start them.
func (s *Stage) AddsBeforeStart() bool {
	return s.System.Actions[system.ActionAdd].Has(system.ProcessStart)
}

// ChangeMembers adds and removes members: in one change if the system has the action for that, and otherwise one after the other.
func (s *Stage) ChangeMembers(ctx context.Context, add, remove []string) (Acted, error) {
	var requests []Request
	for _, n := range add {
		requests = append(requests, Request{Action: system.ActionAdd, Target: n, Added: []string{n}})
	}
	for _, n := range remove {
		requests = append(requests, Request{Action: system.ActionRemove, Target: n, Removed: []string{n}})
	}
	if len(requests) > 1 && s.System.Has(system.Can(system.ActionMembers)) {
		requests = []Request{{Action: system.ActionMembers, Added: add, Removed: remove}}
	}
	var all Acted
	for _, r := range requests {
		done, err := s.changeMembers(ctx, r)
		if all.Calls = append(all.Calls, done.Calls...); err != nil {
			return all, err
		}
		s.Cluster.ChangeMembers(r.Added, r.Removed)
	}
	return all, nil
}

// changeMembers carries out one request. A node that it removes may exit, unless the system refuses. After any other error, a call without an
// answer may still take effect.
func (s *Stage) changeMembers(ctx context.Context, r Request) (Acted, error) {
	if !s.System.Actions[r.Action].Has(system.ProcessStop) {
		return s.Act(ctx, r)
	}
	if err := s.Cluster.AllowExit(r.Target); err != nil {
		return Acted{}, err
	}
	done, err := s.Act(ctx, r)
	if _, refused := errors.AsType[*Refusal](err); refused {
		err = errors.Join(err, s.Cluster.RevokeExit(r.Target))
	}
	return done, err
}
