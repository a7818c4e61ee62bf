package chaos

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/trigger"
)

// Trigger makes changes when it sees a message.
//
// With phase trigger.Before, the changes take effect after the message is received and before any fault sees it. So a new partition or
// fault already affects this message, unless AfterMS is set. With trigger.After, they take effect after the message is written to its
// receiver. A lost message then does not count as a match.
//
// Matches are counted exactly, over all links of the trigger together.
type Trigger struct {
	Name    string  `json:"name"`
	When    When    `json:"when"`
	Phase   string  `json:"phase"`              // trigger.Before (default) or trigger.After
	Times   int     `json:"times"`              // maximum number of firings; 0: 1, -1: no limit
	AfterMS float64 `json:"after_ms,omitempty"` // time from the match to the changes; the message does not wait for them
	Do      Changes `json:"do"`                 // its strings can contain $source, $target, $link, $reverse, $n: see docs/proxy/message-faults.md

	// The server sets these fields in API responses.
	Links     []string `json:"links,omitempty"`
	Matches   uint64   `json:"matches"`
	Fired     uint64   `json:"fired"`                // firings whose changes have been made or rejected
	Waiting   int      `json:"waiting,omitempty"`    // delayed firings that have not begun
	Failed    uint64   `json:"failed,omitempty"`     // firings whose changes were rejected
	LastError string   `json:"last_error,omitempty"` // the text of the latest error
}

// When selects the messages of a Trigger.
type When struct {
	Targets        // msgpack-rpc links, looked up when the trigger is added
	Kind    string `json:"kind"`            // match.Request (default) or match.Response
	Method  string `json:"method"`          // "": any; the method of a response is that of its request
	Match   string `json:"match,omitempty"` // an expression over the fields of the body, see package match
	// Request selects responses by an expression over the body of their request. A response never matches if its request arrived before the
	// trigger was added.
	Request string `json:"request,omitempty"`
	Nth     uint64 `json:"nth,omitempty"` // fire from the n-th match on; 0: 1
	// Per names a field of the body. The trigger counts matches separately for each value of that field, and fires once per value.
	Per string `json:"per,omitempty"`
}

const (
	maxTriggerChanges = 64
	maxTriggerDelayMS = 24 * 60 * 60 * 1000
)

// AddTrigger adds a trigger.
type AddTrigger Trigger

func (t AddTrigger) withDefaults() AddTrigger {
	t.Phase, t.When.Kind, t.Times = cmp.Or(t.Phase, trigger.Before), cmp.Or(t.When.Kind, match.Request), cmp.Or(t.Times, 1)
	t.Links, t.Matches, t.Fired, t.Waiting, t.Failed, t.LastError = nil, 0, 0, 0, 0, ""
	return t
}

// Validate implements Change. It cannot check the values of the placeholders in Do.
func (t AddTrigger) Validate() error {
	if err := validateName(t.Name); err != nil {
		return err
	}
	if _, err := t.rule(); err != nil {
		return err
	}
	switch {
	case len(t.Do) == 0:
		return ErrMissingField.more(": do, the changes to be made")
	case len(t.Do) > maxTriggerChanges:
		return fmt.Errorf("do: at most %d changes", maxTriggerChanges)
	}
	if err := t.When.Targets.Validate(); err != nil {
		return err
	}
	_, err := newPlan(t.Do)
	return err
}

// rule returns the trigger.Rule that decides when t fires.
func (t AddTrigger) rule() (trigger.Rule, error) {
	t = t.withDefaults()
	if !(t.AfterMS >= 0 && t.AfterMS <= maxTriggerDelayMS) {
		return trigger.Rule{}, fmt.Errorf("after_ms %v: must be from 0 to %d", t.AfterMS, maxTriggerDelayMS)
	}
	r := trigger.Rule{
		Name: t.Name, Phase: t.Phase, Times: t.Times, Delay: time.Duration(t.AfterMS * float64(time.Millisecond)), Nth: t.When.Nth, Per: t.When.Per,
	}
	var err error
	if r.Filter, err = match.NewFilter(t.When.Kind, t.When.Method, t.When.Match); err != nil {
		return r, err
	}
	if t.When.Request != "" {
		if r.Request, err = match.Compile(t.When.Request); err != nil {
			return r, fmt.Errorf("request: %w", err)
		}
	}
	return r, r.Validate()
}

// activeTrigger is an active trigger.
type activeTrigger struct {
	*trigger.Trigger
	described AddTrigger
	plan      plan
	links     []string
}

func (t AddTrigger) apply(st *step) (Trigger, error) {
	t = t.withDefaults()
	if st.trigger(t.Name) != nil {
		return Trigger{}, ErrTriggerExists
	}
	rule, err := t.rule()
	if err != nil {
		return Trigger{}, err
	}
	p, err := newPlan(t.Do)
	if err != nil {
		return Trigger{}, err
	}
	links, err := st.targets(t.When.Targets, onlyRPC)
	switch {
	case err != nil:
		return Trigger{}, err
	case len(links) == 0:
		return Trigger{}, invalidf("when: no link carries messages")
	}
	for _, l := range links {
		if err := p.check(st.placeholderValues(trigger.Firing{N: 1, Link: l.Name, Source: l.Source, Target: l.Target})); err != nil {
			return Trigger{}, invalid(err)
		}
	}
	active := &activeTrigger{described: t, plan: p, links: namesOf(links)}
	active.Trigger = trigger.New(rule, &st.server.timers, func(f trigger.Firing) { st.server.fire(active, f) })
	st.triggers = append(slices.Clone(st.triggers), active)
	st.finish = append(st.finish, func() error {
		active.Expose(st.server.metrics.triggerMatches.WithLabelValues(t.Name), st.server.metrics.triggerFired.WithLabelValues(t.Name))
		return nil
	})
	st.log.Info("trigger", "trigger", t.Name, "phase", t.Phase, "method", t.When.Method)
	return active.shown(), nil
}

// errTriggerGone ends a firing whose trigger has been removed.
var errTriggerGone = errors.New("the trigger was removed")

// fire makes the changes of t. It waits for no connection, so that the goroutine of a connection can call it.
func (s *Server) fire(t *activeTrigger, f trigger.Firing) {
	err := s.applyPlan(t, f)
	if errors.Is(err, errTriggerGone) || errors.Is(err, errServerClosed) {
		return
	}
	t.Note(err)
	detail := event.TriggerDetail{Trigger: t.Name, N: f.N, Phase: t.Phase, Kind: f.Kind.String(), Method: f.Method}
	if err != nil {
		detail.Error = err.Error()
		s.log.Warn("trigger fired, but its changes were rejected", "trigger", t.Name, "link", f.Link, "n", f.N, "err", err)
	} else {
		s.log.Info("trigger fired", "trigger", t.Name, "link", f.Link, "n", f.N)
	}
	s.events.Publish(event.Event{Kind: event.Trigger, Link: f.Link, Connection: f.Connection}, detail)
}

func (s *Server) applyPlan(t *activeTrigger, f trigger.Firing) error {
	s.mu.Lock()
	w := s.state.placeholderValues(f)
	s.mu.Unlock()
	changes, err := t.plan.changes(w)
	if err != nil {
		return err
	}
	_, err = s.applyIf(func(st *step) error {
		if !slices.Contains(st.triggers, t) {
			return errTriggerGone
		}
		return nil
	}, CauseTrigger+t.Name, changes...)
	return err
}

// RemoveTrigger removes a trigger and cancels its delayed firings.
type RemoveTrigger struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveTrigger) Validate() error { return nil }

func (r RemoveTrigger) apply(st *step) (any, error) {
	gone := st.trigger(r.Name)
	if gone == nil {
		return nil, ErrTriggerNotFound
	}
	st.triggers = slices.DeleteFunc(slices.Clone(st.triggers), func(t *activeTrigger) bool { return t == gone })
	st.endTriggers(gone)
	st.log.Info("trigger removed", "trigger", r.Name)
	return nil, nil
}

// endTriggers ends triggers when the step succeeds.
func (st *step) endTriggers(gone ...*activeTrigger) {
	st.finish = append(st.finish, func() error {
		for _, t := range gone {
			t.End()
			st.server.metrics.triggerMatches.DeleteLabelValues(t.Name)
			st.server.metrics.triggerFired.DeleteLabelValues(t.Name)
		}
		return nil
	})
}

// trigger returns the trigger of this name, nil for none.
func (s *state) trigger(name string) *activeTrigger {
	if i := slices.IndexFunc(s.triggers, func(t *activeTrigger) bool { return t.Name == name }); i >= 0 {
		return s.triggers[i]
	}
	return nil
}

func (t *activeTrigger) shown() Trigger {
	shown, stats := Trigger(t.described), t.Stats()
	shown.Links = t.links
	shown.Matches, shown.Fired, shown.Failed, shown.LastError, shown.Waiting = stats.Matches, stats.Fired, stats.Failed, stats.LastError, stats.Waiting
	return shown
}

// Triggers returns all triggers in the order in which they were added.
func (s *Server) Triggers() []Trigger {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]Trigger, 0, len(s.state.triggers))
	for _, t := range s.state.triggers {
		all = append(all, t.shown())
	}
	return all
}

// Trigger returns one trigger.
func (s *Server) Trigger(name string) (Trigger, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.state.trigger(name); t != nil {
		return t.shown(), nil
	}
	return Trigger{}, ErrTriggerNotFound
}
