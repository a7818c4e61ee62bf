package export

import (
	"fmt"
	"io"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

// WriteTrace writes a run in the Trace Event Format. There is a group of tracks for the run, one for each node, and one for the clients.
func WriteTrace(w io.Writer, run *view.Run) error {
	var e events
	addRun(&e, run)
	groups := map[string]int{}
	for _, n := range run.Nodes {
		groups[n.ID] = addNode(&e, n)
	}
	addMessages(&e, run.Messages, groups)
	addClients(&e, run.Operations)
	return e.write(w)
}

func addRun(e *events, run *view.Run) {
	group := e.group(run.Scenario)
	e.slices(group, "clients", []slice{{from: 0, to: run.End, name: "clients read and write"}})
	var faults []slice
	for _, f := range run.Faults {
		args := map[string]any{"name": f.Name, "kind": f.Kind, "target": f.Target, "nodes": strings.Join(f.On, ", ")}
		for name, value := range f.Effect {
			args["effect "+name] = value
		}
		faults = append(faults, slice{from: f.From, to: f.To, name: f.Text, args: args})
	}
	e.slices(group, "faults", faults)
	elections := e.track(group, "elections")
	for _, won := range run.Elections {
		e.instant(group, elections, won.At, fmt.Sprintf("%s leads term %d", won.Node, won.Term), nil)
	}
	failures := e.track(group, "failed checks")
	for _, c := range run.Checks {
		if c.Verdict == check.Fail && c.At != nil {
			e.instant(group, failures, *c.At, c.Name, map[string]any{"summary": c.Summary, "node": c.Node})
		}
	}
}

// addNode returns the group of the node.
func addNode(e *events, n view.Node) int {
	group := e.group(n.ID)
	var roles []slice
	for _, s := range n.Spans {
		name := fmt.Sprintf("%s, term %d", s.Role, s.Term)
		if s.Role == view.Down {
			name = s.Role
		}
		roles = append(roles, slice{from: s.From, to: s.To, name: name, args: map[string]any{"term": s.Term}})
	}
	e.slices(group, "role", roles)
	track := e.track(group, "events")
	for _, event := range n.Events {
		e.instant(group, track, event.At, event.Text, map[string]any{"kind": event.Kind})
	}
	for name, points := range map[string][]view.Point{"commit index": n.Commit, "applied index": n.Applied} {
		for _, p := range points {
			e.counter(group, name, p.At, max(0, p.Value)) // 0 while the node is down
		}
	}
	return group
}

// call is a request between two nodes and its reply.
type call struct {
	request view.Message
	reply   *view.Message
}

// addMessages shows each call as two slices, connected by an arrow. The caller's slice lasts until the reply arrives. The receiver's slice
// lasts until it sends the reply.
func addMessages(e *events, messages []view.Message, groups map[string]int) {
	var calls []*call
	open := map[string]*call{}
	for _, m := range messages {
		if c := open[m.Call]; m.Reply && c != nil {
			c.reply = &m
		} else if !m.Reply {
			c := &call{request: m}
			open[m.Call] = c
			calls = append(calls, c)
		}
	}
	type track struct{ node, name string }
	tracks := map[track][]slice{}
	var order []track
	add := func(t track, s slice) {
		if tracks[t] == nil {
			order = append(order, t)
		}
		tracks[t] = append(tracks[t], s)
	}
	for i, c := range calls {
		from, to, arrived := c.request.From, c.request.To, c.request.At+c.request.Delay
		sent := slice{from: c.request.At, to: arrived, name: c.request.Method, args: c.args()}
		received := slice{from: arrived, to: arrived, name: c.request.Method, args: c.args()}
		if c.reply != nil {
			sent.to, received.to = c.reply.At+c.reply.Delay, c.reply.At
		}
		if !c.request.Lost {
			sent.flow, sent.end, received.flow, received.end = i+1, phaseFlowBegin, i+1, phaseFlowEnd
			add(track{to, "requests from " + from}, received)
		}
		add(track{from, "requests to " + to}, sent)
	}
	for _, t := range order {
		if group, known := groups[t.node]; known {
			e.slices(group, t.name, tracks[t])
		}
	}
}

// args returns the fields of the request and of the reply.
func (c *call) args() map[string]any {
	args := map[string]any{}
	for name, value := range c.request.Fields {
		args[name] = value
	}
	if len(c.request.Fate) > 0 {
		args["faults"] = strings.Join(c.request.Fate, ", ")
	}
	switch {
	case c.request.Lost:
		args["lost"] = "request"
	case c.reply == nil:
		args["lost"] = "no reply was seen"
	case c.reply.Lost:
		args["lost"] = "reply"
	}
	if c.reply != nil {
		for name, value := range c.reply.Fields {
			args["reply "+name] = value
		}
	}
	return args
}

// addClients gives each client a track. A client gets a new name after an operation of unknown outcome (c1.1 becomes c1.2), but stays on
// the same track.
func addClients(e *events, operations []view.Operation) {
	group := e.group("clients")
	tracks := map[string][]slice{}
	var order []string
	for _, op := range operations {
		client, _, _ := strings.Cut(op.Client, ".")
		if tracks[client] == nil {
			order = append(order, client)
		}
		name := strings.TrimSpace(string(op.Kind) + " " + op.Key)
		if op.Outcome != load.OK {
			name += ": " + string(op.Outcome)
		}
		args := map[string]any{"operation": op.ID, "outcome": string(op.Outcome), "node": op.Node}
		for name, value := range map[string]string{"value": op.Input, "error": op.Error} {
			if value != "" {
				args[name] = value
			}
		}
		if op.Index != 0 {
			args["index"], args["term"] = op.Index, op.Term
		}
		tracks[client] = append(tracks[client], slice{from: op.Call, to: op.Return, name: name, args: args})
	}
	for _, client := range order {
		e.slices(group, client, tracks[client])
	}
}
