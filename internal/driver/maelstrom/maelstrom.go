package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"whitewater/internal/driver"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// Name is the name of the driver.
const Name = "maelstrom"

// Description describes the driver.
func Description() driver.Description {
	return driver.Description{
		Name: Name, URL: "${listen.client}",
		Workloads: ownWorkloads(),
		Kinds:     func(s driver.Spec) []load.Kind { return workload.Offered(NewMaelstrom(s.Workload)) },
	}
}

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: Name,
		New:  func(s driver.Spec, _ driver.Options) (load.Driver, error) { return NewMaelstrom(s.Workload), nil },
	}
}

// Maelstrom implements load.Driver.
type Maelstrom struct {
	workload     string
	keys, values numbers
	clients      atomic.Int64 // number of connections so far; gives each a unique client name
}

// NewMaelstrom returns the driver for a workload.
func NewMaelstrom(workload string) *Maelstrom { return &Maelstrom{workload: workload} }

// Kinds implements load.Driver.
func (m *Maelstrom) Kinds() []load.Kind {
	w, _ := workload.Named(ownWorkloads()[m.workload]) // an unknown one has no operations
	return w.Kinds()
}

// Connect implements load.Driver.
func (m *Maelstrom) Connect() load.Conn { return &maelstromConn{driver: m} }

// maelstromConn is the connection of one client. It connects when needed, each time under a new client name. So responses to requests of an
// earlier connection cannot reach it.
type maelstromConn struct {
	driver *Maelstrom
	client *maelstrom.Client // nil: not connected
}

// Close implements load.Conn.
func (c *maelstromConn) Close() {
	if c.client != nil {
		_ = c.client.Close() // nothing is written any more
		c.client = nil
	}
}

// Do implements load.Conn.
func (c *maelstromConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	if op.Kind == load.CAS && op.ExpectValue == "" {
		return load.Reply{Outcome: load.Refused, Final: true, Local: true, Err: "not sent: the client has not read a value to compare with"}
	}
	request := c.driver.request(op)
	reply := c.exchange(ctx, node, op, request, c.driver.accept)
	if text, err := json.Marshal(request); err == nil {
		op.Sent = string(text)
	}
	if commit := commitRequest(op); commit != nil && reply.Outcome == load.OK {
		reply = c.exchange(ctx, node, op, commit, func(*load.Operation, map[string]json.RawMessage) string { return "" })
		reply.Final = true // another poll would hide what this one may have committed
	}
	// After a retry with the same values, nobody could tell whether a read saw the aborted attempt.
	reply.Final = reply.Final || op.Kind == load.Txn && op.Writes()
	return reply
}

// exchange sends one request. It passes a response of the right type to accept, which returns what the response lacks, or "".
func (c *maelstromConn) exchange(ctx context.Context, node load.Node, op *load.Operation, request body, accept func(*load.Operation, map[string]json.RawMessage) string) load.Reply {
	response, err := c.call(ctx, node, request)
	if err != nil {
		return maelstromReply(op, err)
	}
	var fields map[string]json.RawMessage
	want, lacks := fmt.Sprint(request["type"], "_ok"), ""
	if json.Unmarshal(response, &fields) == nil && string(fields["type"]) == `"`+want+`"` {
		if lacks = accept(op, fields); lacks == "" {
			return load.Reply{Outcome: load.OK}
		}
		lacks = " and " + lacks
	}
	const most = 300
	return load.Reply{Outcome: load.Unknown, Invalid: true, Err: fmt.Sprintf(
		"the response %.*s does not fit the workload %s: it must have the type %s%s", most, response, c.driver.workload, want, lacks)}
}

func (c *maelstromConn) call(ctx context.Context, node load.Node, request map[string]any) (json.RawMessage, error) {
	if c.client == nil {
		hub, cluster, _ := strings.Cut(node.URL, "/")
		client, err := maelstrom.NewClient(ctx, hub, cluster, fmt.Sprintf("c%d", c.driver.clients.Add(1)))
		if err != nil {
			return nil, err
		}
		c.client = client
	}
	body, err := c.client.Call(ctx, node.ID, request)
	if _, answered := errors.AsType[*maelstrom.Error](err); err != nil && !answered {
		c.Close()
	}
	return body, err
}

// maelstromReply returns the result of an attempt that ended with err.
func maelstromReply(op *load.Operation, err error) load.Reply {
	reply := load.Reply{Outcome: load.Unknown, Err: err.Error()}
	failure, answered := errors.AsType[*maelstrom.Error](err)
	switch {
	case !answered:
		if errors.Is(err, maelstrom.ErrNotSent) {
			reply.Outcome = load.Refused
		}
	case failure.Code == maelstrom.CodeNoKey && (op.Kind == load.Get || op.Kind == load.CAS), failure.Code == maelstrom.CodePrecondition && op.Kind == load.CAS:
		return load.Reply{Outcome: load.OK} // the store's response: not found, or not swapped
	case failure.Definite():
		reply.Outcome, reply.Final = load.Refused, failure.Code == maelstrom.CodeNotSupported
	}
	return reply
}
