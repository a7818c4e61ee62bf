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
	return c.write(api.Put, args, reply)
}

// CompareAndSet sets a key if it has the revision args.Revision.
func (c *Calls) CompareAndSet(args *api.Args, reply *api.Reply) error {
	return c.write(api.CompareAndSet, args, reply)
}

// Append adds to the end of a key's value.
func (c *Calls) Append(args *api.Args, reply *api.Reply) error {
	return c.write(api.Append, args, reply)
}

// Delete deletes a key. Unless args.Revision is 0, the key must have that revision.
func (c *Calls) Delete(args *api.Args, reply *api.Reply) error {
	return c.write(api.Delete, args, reply)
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

// write changes one key.
func (c *Calls) write(method api.WriteMethod, args *api.Args, reply *api.Reply) error {
	return c.answer(operationOf(method), reply, func(ctx context.Context) error {
		proposed := c.beginWrite(ctx, method, args)
		return c.endWrite(ctx, &proposed, reply)
	})
}

// operationOf returns the metric label of a method.
func operationOf(method api.WriteMethod) string {
	return [...]string{api.Put: "put", api.CompareAndSet: "cas", api.Append: "append", api.Delete: "delete"}[method]
}

// proposedWrite is a write that waits for its entry, or the reason why it has none.
type proposedWrite struct {
	command  Command
	proposal *proposal
	err      error
}

// beginWrite checks a write and proposes it.
func (c *Calls) beginWrite(ctx context.Context, method api.WriteMethod, args *api.Args) (w proposedWrite) {
	if w.command, w.err = c.commandOf(method, args); w.err == nil {
		w.proposal, w.err = c.service.propose(ctx, nil, w.command)
	}
	return w
}

// endWrite waits until a write is applied.
func (c *Calls) endWrite(ctx context.Context, w *proposedWrite, reply *api.Reply) error {
	if w.err != nil {
		return w.err
	}
	result, err := c.service.outcome(ctx, nil, w.proposal, w.command)
	reply.Index, reply.Term = uint64(result.Position.Index), uint64(result.Position.Term)
	reply.Revision, reply.Replayed = uint64(result.Revision), result.Replayed
	return err
}

func (c *Calls) commandOf(method api.WriteMethod, args *api.Args) (Command, error) {
	most := c.service.options.MaxValueBytes
	if err := c.service.checkKey(len(args.Key)); err != nil {
		return Command{}, err
	}
	if len(args.Value) > most {
		return Command{}, tooLarge("the value has %d bytes: at most %d are allowed", len(args.Value), most)
	}
	if (args.Session == 0) != (args.Sequence == 0) {
		return Command{}, badRequest("Session and Sequence must be given together")
	}
	command := Command{Op: OpPut, Key: args.Key, Value: args.Value, Session: args.Session, Sequence: args.Sequence}
	switch method {
	case api.CompareAndSet:
		command.Condition = IfAbsent
		return command.ifRevision(args.Revision), nil
	case api.Append:
		command.Op, command.Limit = OpAppend, uint64(most)
	case api.Delete:
		command.Op, command.Value = OpDelete, nil
		return command.ifRevision(args.Revision), nil
	}
	return command, nil
}

// answer calls the function "do", unless the service is stopping. If the request is rejected, answer puts the rejection in reply and
// returns nil.
func (c *Calls) answer(op string, reply *api.Reply, do func(context.Context) error) error {
	growStack()
	began := time.Now()
	ctx := c.service.deadlines.after(began)
	err := c.service.refuseIfStopping()
	if err == nil {
		if err = do(ctx); isNoLeader(err) && c.service.leaderAppears(ctx) {
			err = do(ctx)
		}
	}
	return c.conclude(op, reply, err, began)
}

// conclude counts a request that has ended with err. If err is a rejection, conclude puts it in reply and returns nil.
func (c *Calls) conclude(op string, reply *api.Reply, err error, began time.Time) error {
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
