package http

import (
	"context"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/pkg/harness/load"
)

// readAndSwap makes an append, or a cas that expects a value in a store that compares revisions. It reads the key and writes it with a cas,
// until no other write comes between the two.
func (c *httpConn) readAndSwap(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	for {
		read := load.Operation{Kind: load.Get, Key: op.Key}
		reply, revision := c.attempt(ctx, node, string(load.Get), requestValues(node, read), &read)
		switch {
		case reply.Outcome != load.OK:
			reply.Outcome = load.Refused // nothing was written
			return reply
		case op.Kind == load.CAS && read.Output != op.ExpectValue:
			return reply
		case read.Found && revision == "" && uses(c.requests[string(load.CAS)].Request, valueRevision):
			return load.Reply{Outcome: load.Refused, Final: true, Err: "get does not show the revision of the key"}
		}
		swap := load.Operation{Kind: load.CAS, Key: op.Key, Input: op.Input, ExpectValue: read.Output}
		if op.Kind == load.Append {
			swap.Input = read.Output + op.Input
		}
		name, values := nameCreate, requestValues(node, swap)
		if read.Found {
			name, values[valueRevision] = string(load.CAS), revision
		}
		if reply, _ := c.attempt(ctx, node, name, values, &swap); reply.Outcome != load.OK || swap.Swapped {
			op.Swapped = op.Kind == load.CAS && swap.Swapped
			return reply
		}
	}
}

// validateBy reports mistakes in a request that is made of others.
func validateBy(v yamlfile.Value, name string, requests map[string]driver.Request) {
	r := requests[name]
	switch {
	case name != string(load.Append) || r.By != load.CAS:
		v.At("by").Wrong("only append can be made of other requests: write append: {by: cas}")
	case requests[string(load.CAS)].Send == "" || requests[nameCreate].Send == "":
		v.At("by").Wrong("needs the requests cas and create: add them")
	case len(yamlfile.Fields(r)) > 2: // one key and its value
		v.Wrong("with by, it sends no request of its own: remove its other keys")
	}
}
