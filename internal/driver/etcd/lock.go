package etcd

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	"whitewater/internal/driver"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// acquire creates the key with a lease of its own, if it does not exist. The token is the revision of that write.
func (c *etcdConn) acquire(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	milliseconds, err := strconv.Atoi(op.Input)
	if err != nil {
		return load.Reply{Outcome: load.Refused, Final: true, Err: "the lease is not a number: " + op.Input}
	}
	body := fmt.Sprintf(`{"TTL": %d}`, (milliseconds+999)/1000)
	reply, a := web.Send(ctx, c.http, node.URL, web.Request{Method: http.MethodPost, Path: "/v3/lease/grant", Body: body})
	if reply.Outcome != load.OK {
		reply.Outcome = load.Refused // a lease alone locks nothing
		return reply
	}
	var lease struct{ ID string }
	if err := json.Unmarshal(a.Body, &lease); err != nil || lease.ID == "" {
		return driver.ReplyTo(driver.NotApplied(driver.ErrUnreadable))
	}
	key := []byte(op.Key)
	reply, r := c.call(ctx, node, "txn", fields{
		"compare": []fields{{"key": key, "target": "MOD", "result": "EQUAL", "mod_revision": "0"}},
		"success": []fields{{"request_put": fields{"key": key, "value": []byte(op.Client), "lease": lease.ID}}},
	})
	if r.Succeeded {
		op.Output = strconv.FormatUint(r.Header.Revision, 10)
	}
	return reply
}

// release deletes the key if it still has the revision of the token.
func (c *etcdConn) release(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	key := []byte(op.Key)
	reply, _ := c.call(ctx, node, "txn", fields{
		"compare": []fields{{"key": key, "target": "MOD", "result": "EQUAL", "mod_revision": op.Input}},
		"success": []fields{{"request_delete_range": fields{"key": key}}},
	})
	return reply
}
