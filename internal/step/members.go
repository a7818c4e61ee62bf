package step

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"whitewater/internal/selector"
	"whitewater/internal/stage"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/system"
)

// Members changes the members, all at once. The step ends when the change is complete.
type Members struct {
	Add    selector.Selector `yaml:"add"`
	Remove selector.Selector `yaml:"remove"`
	Begin  bool              `yaml:"begin"` // end the step early, as soon as a node has the change in its log
}

func (*Members) Key() string             { return "members" }
func (*Members) Does() string            { return "changes the [members](#members), all at once" }
func (*Members) Needs() []system.Ability { return []system.Ability{system.EventLog} }

func (m *Members) Validate(v stage.Value) {
	v.At("add").OptionalNodes(m.Add)
	v.At("remove").OptionalNodes(m.Remove)
	if !m.Add.Given() && !m.Remove.Given() {
		v.Wrong("changes nothing: name nodes to add or to remove")
	}
}

func (m *Members) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	c := memberChange{since: s.Cluster.Snapshot().Configuration().Index}
	var err error
	if m.Add.Given() {
		if c.add, err = s.Pick(ctx, st, m.Add, stage.AnyNode); err != nil {
			return nil, err
		}
	}
	if m.Remove.Given() {
		if c.remove, err = s.Pick(ctx, st, m.Remove, stage.AnyNode); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	s.SetMark()
	requests, stop := context.WithCancelCause(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := request(requests, s, c, func(attempt int) string { return leaderURL(s, attempt) }); err != nil {
			stop(err) // the change will not happen
		}
	}()
	err = s.Cluster.Await(requests, c.String(), func(s cluster.Snapshot) bool { return c.isComplete(s) || m.Begin && c.hasBegun(s) })
	if rejected, ok := errors.AsType[*stage.Violation](context.Cause(requests)); ok {
		err = rejected
	}
	stop(nil)
	<-done
	return nil, stage.TimedOut(err, c.String(), st.Within, stage.MustHappen)
}

// memberChange is a change of members that a step asks for.
type memberChange struct {
	add, remove []string
	since       uint64 // index of the configuration before the change
}

func (c memberChange) body() []byte {
	type member struct {
		ID string `json:"id"`
	}
	body := struct {
		Add    []member `json:"add,omitempty"`
		Remove []string `json:"remove,omitempty"`
	}{Remove: c.remove}
	for _, n := range c.add {
		body.Add = append(body.Add, member{n})
	}
	text, err := json.Marshal(body)
	if err != nil {
		panic(fmt.Sprintf("encode a change of members: %v", err)) // cannot happen: body contains only strings
	}
	return text
}

func (c memberChange) String() string {
	var words []string
	if len(c.add) > 0 {
		words = append(words, "adding "+strings.Join(c.add, ", "))
	}
	if len(c.remove) > 0 {
		words = append(words, "removing "+strings.Join(c.remove, ", "))
	}
	return strings.Join(words, " and ")
}

// isComplete reports whether the newest committed configuration is the result of the change.
func (c memberChange) isComplete(s cluster.Snapshot) bool {
	now := s.Configuration()
	isVoter := func(n string) bool { return slices.Contains(now.IDs(observe.Voter), n) }
	return now.Settled() && now.Index > c.since &&
		!slices.ContainsFunc(c.add, func(n string) bool { return !isVoter(n) }) && !slices.ContainsFunc(c.remove, isVoter)
}

// hasBegun reports whether a running node has the change in its log.
func (c memberChange) hasBegun(s cluster.Snapshot) bool {
	for _, v := range s.Views {
		now := v.Configuration
		joining, leaving := now.IDs(observe.Joining), now.IDs(observe.Leaving)
		if v.Running && now.Index > c.since && slices.Equal(joining, c.add) && slices.Equal(leaving, c.remove) {
			return true
		}
	}
	return false
}

// leaderURL returns the base URL of the leader or, if there is none, of some running node.
func leaderURL(s *stage.Stage, attempt int) string {
	if node := s.Cluster.Snapshot().Leader(); node != "" {
		return s.Endpoint(node).URL
	}
	return anyURL(s, attempt)
}

// request repeats the request for a change until a node answers that the change is complete or invalid.
func request(ctx context.Context, s *stage.Stage, c memberChange, url func(attempt int) string) error {
	client := newClient()
	defer client.CloseIdleConnections()
	accepted := false // an earlier request may have made the change; then a later one is rejected
	for attempt := 0; ; attempt++ {
		at := url(attempt)
		status, answer, err := send(ctx, client, http.MethodPost, at+"/v1/members", c.body())
		s.Log.Info("change of members", "change", c.String(), "url", at, "status", status, "answer", string(answer), "err", err)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil, status == http.StatusAccepted, status == http.StatusGatewayTimeout:
			accepted = true
		case status == http.StatusOK:
			return nil
		case status == http.StatusBadRequest && !accepted:
			return stage.Violated("%s rejected %s: %s", at, c, answer)
		}
		if err := stage.Sleep(ctx, requestRetry); err != nil {
			return err
		}
	}
}
