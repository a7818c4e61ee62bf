package console

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"whitewater/pkg/harness/cluster"
)

// runningURL returns a node's client URL, or an error if the node is not running.
func (c *Console) runningURL(node, action string) (string, error) {
	for _, e := range c.cluster.Endpoints() {
		if e.ID == node && e.State == cluster.Running {
			return e.URL, nil
		}
	}
	return "", refuse(http.StatusConflict, "%s cannot %s: it does not run", node, action)
}

// planTransfer returns the step that makes a node the leader. A follower redirects the request to the leader.
func (c *Console) planTransfer(to string) (step, error) {
	url, err := c.runningURL(to, "lead")
	if err != nil {
		return step{}, err
	}
	return step{Result: Result{to + " was made the leader.", c.options.Shell.transfer(url, to)}, run: func(ctx context.Context) error {
		return c.post(ctx, url+"/v1/leader/transfer", fmt.Sprintf(`{"to":%q}`, to))
	}}, nil
}

// planMember returns the step that adds or removes a member, and starts or kills its process. The request goes to another node, which
// redirects it to the leader.
func (c *Console) planMember(a Action) (step, error) {
	endpoints := c.cluster.Endpoints()
	i := slices.IndexFunc(endpoints, func(e cluster.Endpoint) bool { return e.ID != a.Node && e.State == cluster.Running })
	if i < 0 {
		return step{}, refuse(http.StatusConflict, "cannot %s %s: no other node runs", a.Do, a.Node)
	}
	url, body := endpoints[i].URL, fmt.Sprintf(`{"remove":[%q]}`, a.Node)
	if a.Do == Add {
		body = fmt.Sprintf(`{"add":[{"id":%q}]}`, a.Node)
	}
	change := step{Result: Result{Shown: c.options.Shell.member(url, body, a)}, run: func(ctx context.Context) error {
		return c.post(ctx, url+"/v1/members", body)
	}}
	runs := slices.Contains([]cluster.State{cluster.Running, cluster.Paused}, c.cluster.State(a.Node))
	process := step{run: func(context.Context) error { return nil }}
	var err error
	switch {
	case a.Do == Add && !runs:
		process, err = c.planNode(Action{Do: Restart, Node: a.Node})
	case a.Do == Remove && runs:
		process, err = c.planNode(Action{Do: Kill, Node: a.Node})
	}
	if a.Do == Add {
		return inOrder(a.Node+" runs and is a member.", process, change), err
	}
	return inOrder(a.Node+" is no longer a member, and its process has ended. Its data stays on disk.", change, process), err
}

// inOrder returns a step that runs first and then second.
func inOrder(text string, first, second step) step {
	return step{
		Result: Result{text, first.and(second.Shown)},
		run: func(ctx context.Context) error {
			if err := first.run(ctx); err != nil {
				return err
			}
			return second.run(ctx)
		},
	}
}

// planSnapshot returns the step that asks a node to take a snapshot and waits for that snapshot.
func (c *Console) planSnapshot(node string) (step, error) {
	url, err := c.runningURL(node, "take a snapshot")
	if err != nil {
		return step{}, err
	}
	var index uint64
	return step{
		Result: Result{Shown: c.options.Shell.snapshot(url)},
		run: func(ctx context.Context) error {
			before, err := c.snapshotIndex(ctx, url)
			if err != nil {
				return err
			}
			if err := c.post(ctx, url+"/v1/snapshot", ""); err != nil {
				return err
			}
			index, err = c.awaitSnapshot(ctx, url, before)
			return err
		},
		outcome: func() string { return fmt.Sprintf("%s has a snapshot of everything up to entry %d.", node, index) },
	}, nil
}

const (
	snapshotTime = 5 * time.Second // how long to wait for a new snapshot; a node without new entries takes none
	snapshotPoll = 50 * time.Millisecond
)

// awaitSnapshot waits up to snapshotTime for the node's snapshot index to change. It returns the latest index, changed or not.
func (c *Console) awaitSnapshot(ctx context.Context, url string, before uint64) (uint64, error) {
	deadline := time.Now().Add(snapshotTime)
	ticker := time.NewTicker(snapshotPoll)
	defer ticker.Stop()
	for {
		index, err := c.snapshotIndex(ctx, url)
		if err != nil || index != before || time.Now().After(deadline) {
			return index, err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return index, ctx.Err()
		}
	}
}

// snapshotIndex reads the index of a node's newest snapshot from its metrics.
func (c *Console) snapshotIndex(ctx context.Context, url string) (uint64, error) {
	const name = "raft_snapshot_index "
	body, err := c.read(ctx, url+"/metrics")
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(body)) {
		if value, ok := strings.CutPrefix(line, name); ok {
			index, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
			return uint64(index), err
		}
	}
	return 0, fmt.Errorf("%s/metrics has no %s", url, name)
}

// get reads JSON from a node.
func (o *observer) get(ctx context.Context, url string, out any) error {
	body, err := o.read(ctx, url)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, out)
}

// read sends a GET request to a node and returns the body of the response.
func (o *observer) read(ctx context.Context, url string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, err := o.client.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", url, response.Status)
	}
	return io.ReadAll(io.LimitReader(response.Body, maxPageBytes))
}

// post sends JSON to a node. If the node refuses the request, the console refuses the action.
func (c *Console) post(ctx context.Context, url, body string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader([]byte(body)))
	if err != nil {
		return err
	}
	response, err := c.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	if slices.Contains([]int{http.StatusOK, http.StatusAccepted}, response.StatusCode) {
		return nil
	}
	text, err := io.ReadAll(io.LimitReader(response.Body, maxPageBytes))
	if err != nil {
		return err
	}
	var e struct{ Message string }
	if json.Unmarshal(text, &e) != nil || e.Message == "" {
		e.Message = response.Status
	}
	return refuse(http.StatusConflict, "the node refused: %s", e.Message)
}
