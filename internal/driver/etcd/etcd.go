package etcd

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"

	"whitewater/internal/driver"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "etcd",
		New:  func(_ driver.Spec, o driver.Options) (load.Driver, error) { return Etcd{TLS: o.TLS}, nil },
	}
}

// Etcd implements load.Driver.
type Etcd struct {
	TLS *tls.Config // for URLs that begin with https://; nil: the defaults
}

// Kinds implements load.Driver.
func (Etcd) Kinds() []load.Kind { return append(driver.WithTransactions(), load.Acquire, load.Release) }

// Connect implements load.Driver.
func (d Etcd) Connect() load.Conn { return &etcdConn{http: web.NewClient(d.TLS)} }

type etcdConn struct{ http *http.Client }

// Close implements load.Conn.
func (c *etcdConn) Close() { c.http.CloseIdleConnections() }

// The messages of the interface. Numbers of 64 bits are JSON strings, and keys and values are in base64.
type (
	etcdKeyValue struct {
		Key         []byte `json:"key"`
		Value       []byte `json:"value"`
		ModRevision uint64 `json:"mod_revision,string"`
	}
	etcdResponse struct {
		Header struct {
			Revision uint64 `json:"revision,string"`
			Term     uint64 `json:"raft_term,string"`
		} `json:"header"`
		KVs       []etcdKeyValue `json:"kvs"`
		Deleted   uint64         `json:"deleted,string"`
		Succeeded bool           `json:"succeeded"`
		Responses []struct {
			Range etcdRange `json:"response_range"`
		} `json:"responses"`
	}
	etcdRange struct {
		KVs []etcdKeyValue `json:"kvs"`
	}
)

type fields map[string]any

// Do implements load.Conn.
func (c *etcdConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	key := []byte(op.Key)
	switch op.Kind {
	case load.Get:
		reply, r := c.call(ctx, node, "range", fields{"key": key})
		if reply.Outcome == load.OK {
			op.Index, op.Term = r.Header.Revision, r.Header.Term
			op.Output, op.Revision, op.Found = current(r.KVs)
		}
		return reply
	case load.Put:
		reply, r := c.call(ctx, node, "put", fields{"key": key, "value": []byte(op.Input)})
		wrote(op, reply, r)
		return reply
	case load.Delete:
		reply, r := c.call(ctx, node, "deleterange", fields{"key": key})
		if op.Found = r.Deleted > 0; op.Found {
			wrote(op, reply, r)
		}
		return reply
	case load.Acquire:
		return c.acquire(ctx, node, op)
	case load.Release:
		return c.release(ctx, node, op)
	case load.Txn, load.Transfer:
		return c.transact(ctx, node, op)
	case load.Append:
		return c.append(ctx, node, op)
	}
	reply, r := c.swap(ctx, node, op.Key, op.Expect, op.Input)
	if op.Swapped = r.Succeeded; op.Swapped {
		wrote(op, reply, r)
	} else if len(r.Responses) > 0 {
		_, op.Revision, _ = current(r.Responses[0].Range.KVs)
	}
	return reply
}

// append repeats until no other write comes between its read and its write.
func (c *etcdConn) append(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	for {
		reply, r := c.call(ctx, node, "range", fields{"key": []byte(op.Key)})
		if reply.Outcome != load.OK {
			reply.Outcome = load.Refused // nothing was written
			return reply
		}
		value, revision, _ := current(r.KVs)
		reply, r = c.swap(ctx, node, op.Key, revision, value+op.Input)
		if reply.Outcome != load.OK || r.Succeeded {
			wrote(op, reply, r)
			return reply
		}
	}
}

// swap writes a key only if its revision equals "expect". If "expect" is 0, the key must not exist.
func (c *etcdConn) swap(ctx context.Context, node load.Node, key string, expect uint64, value string) (load.Reply, etcdResponse) {
	k := []byte(key)
	return c.call(ctx, node, "txn", fields{
		"compare": []fields{{"key": k, "target": "MOD", "result": "EQUAL", "mod_revision": fmt.Sprint(expect)}},
		"success": []fields{{"request_put": fields{"key": k, "value": []byte(value)}}},
		"failure": []fields{{"request_range": fields{"key": k}}},
	})
}

// wrote copies the revision and the term into op, after a write that changed the key.
func wrote(op *load.Operation, reply load.Reply, r etcdResponse) {
	if reply.Outcome == load.OK {
		op.Revision, op.Index, op.Term = r.Header.Revision, r.Header.Revision, r.Header.Term
	}
}

func current(kvs []etcdKeyValue) (value string, revision uint64, found bool) {
	if len(kvs) == 0 {
		return "", 0, false
	}
	return string(kvs[0].Value), kvs[0].ModRevision, true
}

// call sends one request. After an error status the request may still take effect.
func (c *etcdConn) call(ctx context.Context, node load.Node, method string, body fields) (load.Reply, etcdResponse) {
	text, err := json.Marshal(body)
	if err != nil {
		panic(fmt.Sprintf("driver: encode a request to etcd: %v", err)) // it is made of strings and bytes
	}
	reply, a := web.Send(ctx, c.http, node.URL, web.Request{Method: http.MethodPost, Path: "/v3/kv/" + method, Body: string(text)})
	if reply.Outcome != load.OK {
		if reply.Status != 0 {
			reply.Outcome = load.Unknown
		}
		return reply, etcdResponse{}
	}
	var r etcdResponse
	if err := json.Unmarshal(a.Body, &r); err != nil {
		return load.Reply{Outcome: load.Unknown, Status: a.Status, Err: "the response cannot be read: " + err.Error()}, r
	}
	return reply, r
}
