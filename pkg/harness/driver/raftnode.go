package driver

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net/http"
	"strings"

	"whitewater/pkg/harness/load"
)

// RaftNode is the driver of raftnode's HTTP API (docs/client-api.md).
//
// Writes belong to a session, and each session has one write at a time. A retry has the sequence number of the first attempt, so that
// it cannot take effect twice.
type RaftNode struct {
	NoSessions bool         // writes have no session, and are not retried after an unknown outcome
	Logger     *slog.Logger // required
	TLS        *tls.Config  // for URLs that begin with https://; nil: the defaults
}

// Kinds implements load.Driver.
func (RaftNode) Kinds() []load.Kind { return load.Kinds() }

// Connect implements load.Driver.
func (d RaftNode) Connect() load.Conn { return &raftConn{driver: d, http: newHTTPClient(d.TLS)} }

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
	reply, answer := send(ctx, c.http, node.URL, raftRequest(*op))
	reply.Repeatable = op.Session != ""
	switch {
	case reply.Outcome == load.Unknown:
		reply.Final = answer.fields.Error == "sequence_too_old"
	case isStoreResponse(answer.status, op.Kind):
		reply.Outcome, reply.Err = load.OK, ""
		readResponse(op, answer)
	case answer.status == http.StatusGone:
		// The session has expired. If an earlier attempt may have succeeded, the outcome stays unknown; else a new session is tried.
		reply.Final = op.Outcome == load.Unknown
		c.session, op.Session, op.Seq = "", "", 0
	default:
		reply.Final = refusedEverywhere(answer.status)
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
func readResponse(op *load.Operation, a answer) {
	op.Revision = a.revision()
	op.Index, op.Term = a.fields.Index, a.fields.Term
	op.Replayed = a.header.Get("Session-Replayed") == "true"
	switch op.Kind {
	case load.Get:
		op.Found = a.status == http.StatusOK
		op.Index, op.Term = a.headerNumber("Raft-Index"), a.headerNumber("Raft-Term")
		if op.Found {
			op.Output = string(a.body)
		}
	case load.CAS:
		op.Swapped = a.status != http.StatusPreconditionFailed
	case load.Delete:
		op.Found = op.Revision != 0
	}
}

// openSession opens the session that the next attempts use. If the response is lost, the next attempt opens another session.
func (c *raftConn) openSession(ctx context.Context, node load.Node) load.Reply {
	reply, answer := send(ctx, c.http, node.URL, request{method: http.MethodPost, path: "/v1/sessions"})
	reply.Prepared = true
	if reply.Outcome != load.OK {
		c.driver.Logger.Debug("no session", "node", node.ID, "status", reply.Status, "err", reply.Err)
		return reply
	}
	c.session, c.seq = strings.Trim(string(answer.fields.Session), `"`), 0
	reply.Next = node.URL
	return reply
}
