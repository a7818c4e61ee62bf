package console

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	maxActionBytes = 1 << 12
	actionTime     = time.Minute // timeout of an action, including the wait until a restarted node is ready
)

// What an Action can do. It can also start each of [NodeFaults].
const (
	Kill     = "kill"     // kills a node with SIGKILL
	Restart  = "restart"  // starts a node again; a running node is killed first
	Pause    = "pause"    // pauses a node with SIGSTOP
	Resume   = "resume"   // resumes a paused node
	Transfer = "transfer" // makes a node the leader
	Isolate  = "isolate"  // cuts all links of a node
	Cut      = "cut"      // drops everything that From sends to To
	Delay    = "delay"    // delays the requests that From sends to To
	Drop     = "drop"     // drops half of the requests that From sends to To
	Remove   = "remove"   // removes a node from the cluster, and ends its process
	Add      = "add"      // makes a node a member, and starts it if it is not running
	Snapshot = "snapshot" // makes a node take a snapshot
	Heal     = "heal"     // ends all faults on the link From->To, or on all links of Node, or everywhere

	StartLoad = "start-load" // lets the clients write and read
	StopLoad  = "stop-load"

	StartScenario = "start-scenario" // runs Scenario on a cluster of its own
	StopScenario  = "stop-scenario"
)

// Action is the body of POST /api/actions.
type Action struct {
	Do   string `json:"do"`
	Node string `json:"node,omitempty"`
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`

	Scenario string `json:"scenario,omitempty"` // name of the scenario to start
}

// Result is the response to an Action.
type Result struct {
	Text string `json:"text"` // what has happened
	Shown
}

// refusal is an error that the client caused, with its HTTP status.
type refusal struct {
	status int
	text   string
}

func (r *refusal) Error() string { return r.text }

func refuse(status int, format string, args ...any) error {
	return &refusal{status, fmt.Sprintf(format, args...)}
}

// task is an action that has been validated and is ready to run.
type task struct {
	Result
	run     func(context.Context) error
	outcome func(*Result) // completes the result after run; nil: it is already final
}

// result returns the result of a task that has run.
func (t task) result() Result {
	if t.outcome != nil {
		t.outcome(&t.Result)
	}
	return t.Result
}

func statusOf(err error) int {
	if r, ok := errors.AsType[*refusal](err); ok {
		return r.status
	}
	return http.StatusInternalServerError
}

// fail answers with an error as JSON.
func fail(w http.ResponseWriter, err error) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(statusOf(err))
	_ = json.NewEncoder(w).Encode(map[string]string{"error": err.Error()}) // the client may have gone
}

func (c *Console) serveAction(w http.ResponseWriter, r *http.Request) {
	a, err := readAction(http.MaxBytesReader(w, r.Body, maxActionBytes))
	if err != nil {
		fail(w, err)
		return
	}
	result, err := c.act(context.WithoutCancel(r.Context()), a) // the action is completed even if the client disconnects
	if err != nil {
		fail(w, &refusal{statusOf(err), c.hide(err.Error())})
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(result) // the client may have gone
}

func readAction(body io.Reader) (a Action, err error) {
	decoder := json.NewDecoder(body)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&a); err != nil {
		return a, refuse(http.StatusBadRequest, `the body must be an action such as {"do":"kill","node":"n1"}: %v`, err)
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return a, refuse(http.StatusBadRequest, "the body must be one action, and nothing after it")
	}
	return a, nil
}

// act carries out one action at a time.
func (c *Console) act(ctx context.Context, a Action) (Result, error) {
	ctx, cancel := context.WithTimeout(ctx, actionTime)
	defer cancel()
	node, err := c.nodeCalled(ctx, a) // it may wait for a leader, so other actions go first
	if err != nil {
		return Result{}, err
	}
	a.Node = node
	c.acting.Lock()
	defer c.acting.Unlock()
	if c.closed {
		return Result{}, refuse(http.StatusServiceUnavailable, "the cluster is being stopped")
	}
	t, err := c.plan(ctx, a)
	if err != nil {
		return Result{}, err
	}
	defer c.outside.during()()
	if err := t.run(ctx); err != nil {
		return Result{}, err
	}
	result := t.result()
	c.history.add(Event{At: time.Now(), Text: result.Text, Shown: &result.Shown})
	return result, nil
}

// plan checks an action and returns the task that carries it out.
func (c *Console) plan(ctx context.Context, a Action) (task, error) {
	if err := c.allows(a.Do); err != nil {
		return task{}, err
	}
	switch a.Do {
	case Cut, Delay, Drop:
		if err := c.connected(a); err != nil {
			return task{}, err
		}
		return c.planLinks(ctx, a)
	case Heal:
		if a.Node != "" {
			if err := c.names(a.Node); err != nil {
				return task{}, err
			}
		} else if a.From+a.To != "" {
			if err := c.connected(a); err != nil {
				return task{}, err
			}
		}
		return c.planHeal(ctx, a)
	case StartLoad, StopLoad:
		return c.planLoad(a)
	case StartScenario, StopScenario:
		return c.planScenario(a)
	}
	if err := c.names(a.Node); err != nil {
		return task{}, err
	}
	switch a.Do {
	case Transfer, Remove, Add, Snapshot:
		return c.planService(a)
	case Isolate:
		return c.planLinks(ctx, a)
	}
	return c.planNode(a)
}

// names returns an error unless the cluster has the node.
func (c *Console) names(node string) error {
	if all := c.cluster.Nodes(); !slices.Contains(all, node) {
		return refuse(http.StatusNotFound, "no node is called %q: the cluster has %s", node, strings.Join(all, ", "))
	}
	return nil
}

func (c *Console) connected(a Action) error {
	if a.From == a.To {
		return refuse(http.StatusBadRequest, "from %q to %q: name two nodes", a.From, a.To)
	}
	if err := c.names(a.From); err != nil {
		return err
	}
	return c.names(a.To)
}
