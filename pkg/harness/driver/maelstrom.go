package driver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/maelstrom"
)

// The workloads of Maelstrom that the driver knows.
const (
	workloadBroadcast = "broadcast"
	workloadEcho      = "echo"
	workloadSet       = "g-set"
	workloadLinKV     = "lin-kv"
	workloadUniqueIDs = "unique-ids"
)

// workloads holds the operations of each workload.
var workloads = map[string][]load.Kind{
	workloadBroadcast: {load.Add, load.Read},
	workloadEcho:      {load.Echo},
	workloadSet:       {load.Add, load.Read},
	workloadLinKV:     {load.Get, load.Put, load.CAS},
	workloadUniqueIDs: {load.Generate},
}

// MaelstromWorkload returns Maelstrom's name for one of the harness's workloads, and lin-kv for "". It leaves other names as they are.
func MaelstromWorkload(name string) string {
	if own, found := map[string]string{"": workloadLinKV, "kv": workloadLinKV, "set": workloadSet, "ids": workloadUniqueIDs}[name]; found {
		return own
	}
	return name
}

// Workloads returns the names of Maelstrom's workloads that clients can carry out.
func Workloads() []string { return slices.Sorted(maps.Keys(workloads)) }

// Maelstrom is the driver of programs that were written for Maelstrom. The URL of a node is HUB/CLUSTER; see package maelstrom.
type Maelstrom struct {
	workload     string
	keys, values numbers
	clients      atomic.Int64 // number of connections so far; gives each a unique client name
}

// NewMaelstrom returns the driver for a workload.
func NewMaelstrom(workload string) *Maelstrom { return &Maelstrom{workload: workload} }

// Kinds implements load.Driver.
func (m *Maelstrom) Kinds() []load.Kind { return workloads[m.workload] }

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
		return load.Reply{Outcome: load.Refused, Final: true, Err: "not sent: the client has not read a value to compare with"}
	}
	request := c.driver.request(op)
	body, err := c.call(ctx, node, request)
	if text, encodeErr := json.Marshal(request); encodeErr == nil {
		op.Sent = string(text)
	}
	if err == nil {
		if err := c.driver.accept(op, body); err != nil {
			return load.Reply{Outcome: load.Unknown, Invalid: true, Err: err.Error()}
		}
	}
	return maelstromReply(op, err)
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

// request returns the body of the request for an operation.
func (m *Maelstrom) request(op *load.Operation) map[string]any {
	switch op.Kind {
	case load.Get:
		return map[string]any{"type": "read", "key": m.keys.of(op.Key)}
	case load.Put:
		return map[string]any{"type": "write", "key": m.keys.of(op.Key), "value": m.values.of(op.Input)}
	case load.CAS:
		return map[string]any{"type": "cas", "key": m.keys.of(op.Key), "from": m.values.of(op.ExpectValue), "to": m.values.of(op.Input)}
	case load.Echo:
		return map[string]any{"type": "echo", "echo": op.Input}
	case load.Generate:
		return map[string]any{"type": "generate"}
	case load.Add:
		if m.workload == workloadBroadcast {
			return map[string]any{"type": "broadcast", "message": json.Number(op.Input)}
		}
		return map[string]any{"type": "add", "element": json.Number(op.Input)}
	}
	return map[string]any{"type": "read"} // load.Read, which reads the whole set
}

// accept sets the results of an operation from the body of the response.
func (m *Maelstrom) accept(op *load.Operation, body json.RawMessage) error {
	var r struct {
		Type                string
		Value, Messages, ID json.RawMessage
		Echo                any
	}
	if err := json.Unmarshal(body, &r); err != nil {
		return fmt.Errorf("the response %s cannot be read: %w", body, err)
	}
	want, _ := m.request(op)["type"].(string)
	missing := func(field string) error {
		return fmt.Errorf("the response %s does not fit the workload %s: it must have the type %s_ok%s", body, m.workload, want, field)
	}
	if r.Type != want+"_ok" {
		return missing("")
	}
	switch op.Kind {
	case load.Get:
		if r.Value == nil {
			return missing(" and a value")
		}
		if op.Found = string(r.Value) != "null"; op.Found {
			op.Output = m.values.text(r.Value)
		}
	case load.CAS:
		op.Swapped = true
	case load.Echo:
		op.Output = fmt.Sprint(r.Echo)
	case load.Generate:
		if op.Output = string(r.ID); op.Output == "" {
			return missing(" and an id")
		}
	case load.Read:
		field, elements := "messages", r.Messages
		if m.workload == workloadSet {
			field, elements = "value", r.Value
		}
		var set []json.RawMessage
		if json.Unmarshal(elements, &set) != nil {
			return missing(" and a list " + field)
		}
		texts := make([]string, len(set))
		for i, e := range set {
			texts[i] = wholeNumber(e)
		}
		op.Output = strings.Join(texts, " ")
	}
	return nil
}

// maelstromReply returns the result of an attempt that ended with err.
func maelstromReply(op *load.Operation, err error) load.Reply {
	if err == nil {
		return load.Reply{Outcome: load.OK}
	}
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
