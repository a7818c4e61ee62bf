package raftnode

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"whitewater/internal/driver"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "raftnode",
		New: func(_ driver.Spec, o driver.Options) (load.Driver, error) {
			return RaftNode{Logger: o.Logger, TLS: o.TLS}, nil
		},
	}
}

// RaftNode implements load.Driver.
type RaftNode struct {
	NoSessions bool         // writes have no session, and are not retried after an unknown outcome
	Logger     *slog.Logger // required
	TLS        *tls.Config  // for URLs that begin with https://; nil: the defaults
}

// Kinds implements load.Driver.
func (RaftNode) Kinds() []load.Kind { return load.Kinds() }

// Connect implements load.Driver.
func (d RaftNode) Connect() load.Conn { return &raftConn{driver: d, http: web.NewClient(d.TLS)} }

// raftConn has a connection pool and a session of its own.
type raftConn struct {
	driver  RaftNode
	http    *http.Client
	session string
	seq     uint64 // sequence number of the last write in the session
}

// Close implements load.Conn.
func (c *raftConn) Close() { c.http.CloseIdleConnections() }

// Do implements load.Conn.
func (c *raftConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	if op.Kind.Write() && op.Session == "" && !c.driver.NoSessions {
		if c.session == "" {
			return c.openSession(ctx, node)
		}
		c.seq++
		op.Session, op.Seq = c.session, c.seq
	}
	reply, a := web.Send(ctx, c.http, node.URL, raftRequest(*op))
	reply.Repeatable = op.Session != ""
	switch {
	case reply.Outcome == load.Unknown:
		reply.Final = a.Fields.Error == "sequence_too_old"
	case isStoreResponse(a.Status, op.Kind):
		reply.Outcome, reply.Err = load.OK, ""
		readResponse(op, a)
	case a.Status == http.StatusGone:
		// The session has expired. If an earlier attempt may have succeeded, the outcome stays unknown; else a new session is tried.
		reply.Final = op.Outcome == load.Unknown
		c.session, op.Session, op.Seq = "", "", 0
	default:
		reply.Final = refusedEverywhere(a.Status)
	}
	return reply
}

// isStoreResponse reports whether a status means that the store executed an operation of this kind, such as 404 for a get.
func isStoreResponse(status int, kind load.Kind) bool {
	switch status {
	case http.StatusOK, http.StatusCreated, http.StatusNoContent:
		return true
	case http.StatusNotFound:
		return kind == load.Get || kind == load.Delete
	case http.StatusPreconditionFailed:
		return kind == load.CAS
	}
	return false
}

// refusedEverywhere reports whether every node would refuse the same request.
func refusedEverywhere(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusPreconditionFailed,
		http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity:
		return true
	}
	return false
}

// readResponse copies a response of the store into the operation.
func readResponse(op *load.Operation, a web.Answer) {
	op.Revision = revisionOf(a)
	op.Index, op.Term = a.Fields.Index, a.Fields.Term
	op.Replayed = a.Header.Get("Session-Replayed") == "true"
	switch op.Kind {
	case load.Get:
		op.Found = a.Status == http.StatusOK
		op.Index, op.Term = headerNumber(a, "Raft-Index"), headerNumber(a, "Raft-Term")
		if op.Found {
			op.Output = string(a.Body)
		}
	case load.CAS:
		op.Swapped = a.Status != http.StatusPreconditionFailed
	case load.Delete:
		op.Found = op.Revision != 0
	}
}

// openSession opens the session that the next attempts use. If the response is lost, the next attempt opens another session.
func (c *raftConn) openSession(ctx context.Context, node load.Node) load.Reply {
	reply, a := web.Send(ctx, c.http, node.URL, web.Request{Method: http.MethodPost, Path: "/v1/sessions"})
	reply.Prepared = true
	if reply.Outcome != load.OK {
		c.driver.Logger.Debug("no session", "node", node.ID, "status", reply.Status, "err", reply.Err)
		return reply
	}
	c.session, c.seq = strings.Trim(string(a.Fields.Session), `"`), 0
	reply.Next = node.URL
	return reply
}

// revisionOf returns the key's revision from the body, else from the ETag, else 0.
func revisionOf(a web.Answer) uint64 {
	if a.Fields.Revision != 0 {
		return a.Fields.Revision
	}
	n, err := strconv.ParseUint(strings.Trim(a.Header.Get("ETag"), `"`), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// headerNumber returns the value of a header, 0 if there is none.
func headerNumber(a web.Answer, name string) uint64 {
	n, err := strconv.ParseUint(a.Header.Get(name), 10, 64)
	if err != nil {
		return 0
	}
	return n
}
