package kv

import (
	"context"
	"errors"
	"net/http"
	"runtime"
	"strings"
	"time"

	"whitewater/pkg/kv/api"
)

// Calls has the methods of the client protocol. They do the same as the HTTP API. Register them as api.Service.
type Calls struct{ service *Service }

// Calls returns the methods of the client protocol.
func (s *Service) Calls() *Calls { return &Calls{s} }

// Authenticate always succeeds. If the node requires a token, api.Admit has checked it before any call gets here.
func (c *Calls) Authenticate(*api.Args, *api.Reply) error { return nil }

// Get reads a key.
func (c *Calls) Get(args *api.Args, reply *api.Reply) error {
	return c.answer("get", reply, func(ctx context.Context) error {
		if err := c.service.checkKey(len(args.Key)); err != nil {
			return err
		}
		if !args.Stale {
			if err := c.service.linearize(ctx); err != nil {
				return err
			}
		}
		item, present, at := c.service.machine.Get(string(args.Key))
		reply.Index = uint64(at.Index)
		if !present {
			return errNoKey()
		}
		reply.Value, reply.Revision = item.Value, uint64(item.Revision)
		return nil
	})
}

// Put sets a key.
func (c *Calls) Put(args *api.Args, reply *api.Reply) error {
	return c.write("put", args, reply, Command{Op: OpPut})
}

// CompareAndSet sets a key if it has the revision args.Revision.
func (c *Calls) CompareAndSet(args *api.Args, reply *api.Reply) error {
	command := Command{Op: OpPut, Condition: IfAbsent}
	return c.write("cas", args, reply, command.ifRevision(args.Revision))
}

// Append adds to the end of a key's value.
func (c *Calls) Append(args *api.Args, reply *api.Reply) error {
	return c.write("append", args, reply, Command{Op: OpAppend, Limit: uint64(c.service.options.MaxValueBytes)})
}

// Delete deletes a key. Unless args.Revision is 0, the key must have that revision.
func (c *Calls) Delete(args *api.Args, reply *api.Reply) error {
	return c.write("delete", args, reply, Command{Op: OpDelete}.ifRevision(args.Revision))
}

// ifRevision adds the condition that the key has the given revision. With revision 0 it changes nothing.
func (c Command) ifRevision(revision uint64) Command {
	if revision > 0 {
		c.Condition, c.Revision = IfRevision, revision
	}
	return c
}

// CreateSession creates a session.
func (c *Calls) CreateSession(_ *api.Args, reply *api.Reply) error {
	return c.answer("session_create", reply, func(ctx context.Context) error {
		result, err := c.service.commit(ctx, nil, c.service.newSession())
		if err == nil {
			reply.Session = uint64(result.Position.Index)
		}
		return err
	})
}

// DeleteSession deletes the session args.Session.
func (c *Calls) DeleteSession(args *api.Args, reply *api.Reply) error {
	return c.answer("session_delete", reply, func(ctx context.Context) error {
		if args.Session == 0 {
			return badRequest("Session is missing")
		}
		_, err := c.service.commit(ctx, nil, Command{Op: OpDeleteSession, Session: args.Session})
		return err
	})
}

// write changes one key. The caller has set the command's operation, condition and limit.
func (c *Calls) write(op string, args *api.Args, reply *api.Reply, command Command) error {
	return c.answer(op, reply, func(ctx context.Context) error {
		if err := c.service.checkKey(len(args.Key)); err != nil {
			return err
		}
		if most := c.service.options.MaxValueBytes; len(args.Value) > most {
			return tooLarge("the value has %d bytes: at most %d are allowed", len(args.Value), most)
		}
		if (args.Session == 0) != (args.Sequence == 0) {
			return badRequest("Session and Sequence must be given together")
		}
		command.Key, command.Session, command.Sequence = args.Key, args.Session, args.Sequence
		if command.Op != OpDelete {
			command.Value = args.Value
		}
		result, err := c.service.commit(ctx, nil, command)
		reply.Index, reply.Term = uint64(result.Position.Index), uint64(result.Position.Term)
		reply.Revision, reply.Replayed = uint64(result.Revision), result.Replayed
		return err
	})
}

// answer calls the function "do", unless the service is stopping. If the request is rejected, answer puts the rejection in reply and
// returns nil.
func (c *Calls) answer(op string, reply *api.Reply, do func(context.Context) error) error {
	growStack()
	began := time.Now()
	ctx := c.service.deadlines.after(began)
	var err error
	if c.service.stopping.Load() {
		err = unavailable("stopping", "this node is stopping")
	} else if err = do(ctx); isNoLeader(err) && c.service.leaderAppears(ctx) {
		err = do(ctx)
	}
	status := http.StatusOK
	if rejection, ok := errors.AsType[*rejection](err); ok {
		status = rejection.status
		reply.Error, reply.Message, reply.Unknown = rejection.body.Error, rejection.body.Message, rejection.body.Outcome == outcomeUnknown
		if rejection.body.Leader != nil {
			_, reply.Leader, _ = strings.Cut(rejection.body.Leader.URL, "://")
		}
		err = nil
	}
	c.service.metrics.observe(op, status, time.Since(began))
	return err
}

// leaderWait is how long a call waits for a leader before it is refused. This is usually enough for an election that has already begun. A
// longer wait would delay the client if this node is cut off while the other nodes have a leader.
const leaderWait = 100 * time.Millisecond

// leaderAppears waits until a leader is known. It returns false if that takes too long.
func (s *Service) leaderAppears(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, leaderWait)
	defer cancel()
	_, err := s.awaitLeader(ctx, 0)
	return err == nil
}

// growStack makes the stack of a new goroutine large enough for a whole request. net/rpc starts a goroutine for each request, and
// otherwise its stack would be copied several times while it grows.
//
//go:noinline
func growStack() {
	var room [4 << 10]byte
	runtime.KeepAlive(&room)
}
