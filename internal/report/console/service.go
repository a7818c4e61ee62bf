package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// planService returns the task that carries out an action of the system's file.
func (c *Console) planService(a Action) (task, error) {
	node := c.stage.Endpoint(a.Node)
	if verb := map[string]string{Transfer: "lead", Snapshot: "take a snapshot"}[a.Do]; verb != "" && !stage.IsRunning(node) {
		return task{}, refuse(http.StatusConflict, "%s cannot %s: it does not run", a.Node, verb)
	}
	switch a.Do {
	case Transfer:
		return c.service(a, a.Node+" was made the leader."), nil
	case Snapshot:
		return c.planSnapshot(a, node.URL), nil
	}
	if !slices.ContainsFunc(c.stage.Nodes(stage.IsRunning), func(n string) bool { return n != a.Node }) {
		return task{}, refuse(http.StatusConflict, "cannot %s %s: no other node runs", a.Do, a.Node)
	}
	if a.Do == Add {
		return c.planAdd(a)
	}
	remove := c.service(a, a.Node+" is no longer a member, and its process has ended. Its data stays on disk.")
	if !stage.HasProcess(node) || c.system.Actions[Remove].Has(system.ProcessStop) {
		return remove, nil
	}
	kill, err := c.planNode(Action{Do: Kill, Node: a.Node})
	return inOrder(remove.Text, remove, kill), err
}

// planAdd returns the task that makes a node a member, and starts it.
func (c *Console) planAdd(a Action) (task, error) {
	add, node := c.service(a, a.Node+" runs and is a member."), c.stage.Endpoint(a.Node)
	switch {
	case c.stage.AddsBeforeStart() && node.Started && !stage.HasProcess(node):
		return task{}, refuse(http.StatusConflict, "cannot add %s: it has data, and a new member of %s starts without any; add a spare node", a.Node, c.system.Name)
	case c.stage.AddsBeforeStart() || stage.HasProcess(node):
		return add, nil
	}
	start, err := c.planNode(Action{Do: Restart, Node: a.Node})
	return inOrder(add.Text, start, add), err
}

// service returns the task that makes the calls of an action, and nothing else.
func (c *Console) service(a Action, text string) task {
	var done stage.Acted
	run := func(ctx context.Context) (err error) {
		within := c.system.Patience()
		if a.Do == Add {
			within *= 3 // the node must start and catch up
		}
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		c.learnMembers(a)
		switch a.Do {
		case Add:
			done, err = c.stage.ChangeMembers(ctx, []string{a.Node}, nil)
		case Remove:
			done, err = c.stage.ChangeMembers(ctx, nil, []string{a.Node})
		default:
			done, err = c.stage.Act(ctx, stage.Request{Action: a.Do, Target: a.Node})
		}
		if err != nil {
			return refuse(http.StatusConflict, "the node refused: %v", err)
		}
		return nil
	}
	return task{Result: Result{Text: text}, run: run, outcome: func(r *Result) { r.Shown = c.shownService(a, done.Calls) }}
}

// learnMembers tells the cluster which members can take the calls of an action, if the nodes show them: another tool may have changed
// them. A node that joins or leaves takes none.
func (c *Console) learnMembers(a Action) {
	if c.can.inspector == nil {
		return
	}
	members := slices.DeleteFunc(c.history.voters(), func(n string) bool { return n == a.Node && (a.Do == Add || a.Do == Remove) })
	c.cluster.ChangeMembers(members, c.cluster.Nodes())
}

// shownService returns the command and the request that repeat an action. An action of several calls is repeated through the console.
func (c *Console) shownService(a Action, calls []system.Call) Shown {
	shell := c.options.Shell
	shown := shell.node(a)
	if len(c.system.Actions[a.Do]) != 1 || len(calls) != 1 || calls[0].Send == "" {
		return shown
	}
	shown.Calls = []string{request(calls[0])}
	if c.can.inspector != nil && shell.Client != "" {
		if arguments := c.can.inspector.Arguments(a.Do, a.Node, c.stage.Endpoint(calls[0].On).URL); arguments != nil {
			shown.Commands = []string{shell.client(arguments)}
		}
	}
	return shown
}

// inOrder returns a task that runs first and then second.
func inOrder(text string, first, second task) task {
	return task{
		run: func(ctx context.Context) error {
			if err := first.run(ctx); err != nil {
				return err
			}
			return second.run(ctx)
		},
		outcome: func(r *Result) { *r = Result{text, first.result().and(second.result().Shown)} },
	}
}

const (
	snapshotTime = 5 * time.Second // how long to wait for a new snapshot; a node without new entries takes none
	snapshotPoll = 50 * time.Millisecond
)

// planSnapshot returns the task that asks a node for a snapshot. If the driver can see snapshots, the task waits for the new one.
func (c *Console) planSnapshot(a Action, url string) task {
	ask := c.service(a, a.Node+" has taken a snapshot.")
	if c.can.inspector == nil {
		return ask
	}
	var index uint64
	return task{
		run: func(ctx context.Context) error {
			before, err := c.can.inspector.SnapshotIndex(ctx, c.client, url)
			if err == nil {
				err = ask.run(ctx)
			}
			for deadline := time.Now().Add(snapshotTime); err == nil; err = sleep.For(ctx, snapshotPoll) {
				if index, err = c.can.inspector.SnapshotIndex(ctx, c.client, url); err != nil || index != before || time.Now().After(deadline) {
					break
				}
			}
			return err
		},
		outcome: func(r *Result) {
			*r = Result{fmt.Sprintf("%s has a snapshot of everything up to entry %d.", a.Node, index), ask.result().Shown}
		},
	}
}
