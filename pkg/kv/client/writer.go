package client

import (
	"context"
	"fmt"

	"whitewater/pkg/kv/api"
)

// Writer has the methods that write. Clients and Sessions have them.
type Writer struct {
	write func(ctx context.Context, method string, args *api.Args) (*api.Reply, error)
}

// Put sets a key and returns its new revision.
func (w Writer) Put(ctx context.Context, key string, value []byte) (revision uint64, err error) {
	return w.revision(ctx, "Put", &api.Args{Key: []byte(key), Value: value})
}

// CompareAndSet sets a key if it has the given revision, and returns the new one. Revision 0 means that the key must not exist. It
// returns ErrConflict if the key has another revision.
func (w Writer) CompareAndSet(ctx context.Context, key string, revision uint64, value []byte) (uint64, error) {
	return w.revision(ctx, "CompareAndSet", &api.Args{Key: []byte(key), Value: value, Revision: revision})
}

// Append adds to the end of a key's value and returns its new revision.
func (w Writer) Append(ctx context.Context, key string, value []byte) (revision uint64, err error) {
	return w.revision(ctx, "Append", &api.Args{Key: []byte(key), Value: value})
}

// Delete deletes a key. If revision is 0, it deletes any revision, and a missing key is not an error. Otherwise it returns ErrConflict if
// the key has another revision or does not exist.
func (w Writer) Delete(ctx context.Context, key string, revision uint64) error {
	_, err := w.revision(ctx, "Delete", &api.Args{Key: []byte(key), Revision: revision})
	return err
}

func (w Writer) revision(ctx context.Context, method string, args *api.Args) (uint64, error) {
	reply, err := w.write(ctx, method, args)
	if err != nil {
		return 0, err
	}
	return reply.Revision, nil
}

// Session makes writes that take effect exactly once, however often they must be sent. It makes one write at a time. The
// cluster forgets a session that has been idle for too long (raftnode --session-ttl).
type Session struct {
	Writer
	client *Client
	id     uint64

	writing chan struct{} // holds a value during a write
	last    uint64        // sequence number of the last write
}

// NewSession creates a session.
func (c *Client) NewSession(ctx context.Context) (*Session, error) {
	reply, err := c.call(ctx, "CreateSession", &api.Args{})
	if err != nil {
		return nil, err
	}
	s := &Session{client: c, id: reply.Session, writing: make(chan struct{}, 1)}
	s.Writer = Writer{s.write}
	return s, nil
}

func (s *Session) write(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	select {
	case s.writing <- struct{}{}:
		defer func() { <-s.writing }()
	case <-ctx.Done():
		return nil, fmt.Errorf("%s was not sent: %w", method, ctx.Err())
	}
	s.last++
	args.Session, args.Sequence = s.id, s.last
	return s.client.call(ctx, method, args)
}

// Close ends the session.
func (s *Session) Close(ctx context.Context) error {
	_, err := s.client.call(ctx, "DeleteSession", &api.Args{Session: s.id})
	return err
}
