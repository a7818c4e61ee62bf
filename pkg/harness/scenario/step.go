package scenario

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/yamlfile"
)

// Step is one entry of the timeline: an action, and when it begins.
type Step struct {
	Name   string             `yaml:"name"`   // default: the action and the step's position, such as kill-3
	As     string             `yaml:"as"`     // a name for the nodes that the action picks, for use in later steps
	At     Duration           `yaml:"at"`     // earliest start, measured from the start of the timeline
	After  Duration           `yaml:"after"`  // earliest start, measured from the end of the previous step
	Within Duration           `yaml:"within"` // time limit for what the step waits for; default 10s
	Effect map[string]float64 `yaml:"effect"` // minimum of each effect, or the run is unknown; default: see faultAction.effects

	position int    // position in the timeline, from 0
	line     int    // line in the file, from 1
	key      string // YAML key of the action, such as kill
	action   stepAction
}

func (Step) actions() []definition { return actionsOf[stepAction]() }

// MoreKeys implements yamlfile.Extended.
func (s Step) MoreKeys() []string { return keysOf(s.actions()) }

// defaultWithin is the time limit of a step that does not name one.
const defaultWithin = 10 * time.Second

func (st *Step) within() time.Duration { return st.Within.Or(defaultWithin) }

var faultName = regexp.MustCompile(`^[A-Za-z0-9]+([_-][A-Za-z0-9]+)*$`)

// validate checks the step. It also reads the step's action from the file and checks it.
func (st *Step) validate(v value, position int) {
	key, found := v.action(*st)
	if found == nil {
		return
	}
	st.position, st.line, st.key, st.action = position, v.Line(), key, found.(stepAction)
	found.validate(v.at(key), st)
	if st.Name == "" {
		st.Name = fmt.Sprintf("%s-%d", key, position+1)
	}
	if !faultName.MatchString(st.Name) {
		v.at("name").Wrong("%q: use letters and digits, joined by dashes", st.Name)
	}
	if slices.ContainsFunc(v.file.steps, func(earlier *Step) bool { return earlier.Name == st.Name }) {
		v.at("name").Wrong("an earlier step has the name %q, too", st.Name)
	}
	if slices.ContainsFunc(v.file.steps, func(earlier *Step) bool { return st.At != 0 && st.At < earlier.At }) {
		v.at("at").Wrong("an earlier step has a later time than %v: steps run in the order of the file", time.Duration(st.At))
	}
	st.validateEffect(v.at("effect"))
	if st.As != "" {
		st.validateAs(v.at("as"))
	}
	v.file.steps = append(v.file.steps, st)
}

func (st *Step) validateEffect(v value) {
	l, ok := st.action.(faultAction)
	if !ok && len(st.Effect) > 0 {
		v.Wrong("%s does not support the key effect: remove it", st.key)
		return
	}
	for name := range st.Effect {
		yamlfile.OneOf(v.at(name).Value, "effect of "+st.key, name, append([]string{effectLeaders, effectTerms, effectLost}, l.effects()...))
	}
}

func (st *Step) validateAs(v value) {
	if b, ok := st.action.(binding); !ok || !b.binds() {
		v.Wrong("%s selects no nodes: remove the key `as`", st.key)
	}
	if !boundName.MatchString(st.As) {
		v.Wrong("%q: use letters and digits with a capital first, such as L1", st.As)
	}
	v.file.bound = append(v.file.bound, st.As)
}

// namesStep checks that an earlier step has this name, and that possible(step) is true. The parameter "action" describes such
// steps in the error message.
func (v value) namesStep(name, action string, possible func(*Step) bool) {
	if !slices.ContainsFunc(v.file.steps, func(st *Step) bool { return st.Name == name && possible(st) }) {
		v.Unresolved("no earlier step with %s has the name %q", action, name)
	}
}

// timeline carries out the steps in order, up to the first that fails.
func (r *run) timeline(ctx context.Context) error {
	start := time.Now()
	for i := range r.s.Timeline {
		st := &r.s.Timeline[i]
		due := time.Now().Add(max(time.Duration(st.After), r.pauseBefore(i)))
		if at := start.Add(time.Duration(st.At)); at.After(due) {
			due = at
		}
		r.phase(st.Name, st.line)
		if err := sleepUntil(ctx, due); err != nil {
			return err
		}
		if err := r.step(ctx, st); err != nil {
			return fmt.Errorf("step %d (%s): %w", i+1, st.Name, err)
		}
	}
	return nil
}

// pauseBefore returns the pause before step i, for people who watch the run. It pauses only between an await and another action, and not
// after an await for a trigger. A pause anywhere else could make a later step miss the event that it waits for.
func (r *run) pauseBefore(i int) time.Duration {
	if i == 0 || r.s.Timeline[i].key == "await" {
		return 0
	}
	if before, ok := r.s.Timeline[i-1].action.(*await); !ok || before.Fired != "" {
		return 0
	}
	return r.o.StepPause
}

func (r *run) step(ctx context.Context, st *Step) error {
	nodes, err := st.action.do(ctx, r, st)
	if err != nil || st.As == "" {
		return err
	}
	if len(nodes) == 0 {
		return fmt.Errorf("`as: %s` selects no node: the condition held, but no longer holds", st.As)
	}
	r.bound[st.As] = nodes
	r.log.Info("nodes named", "name", st.As, "nodes", nodes)
	return nil
}

func sleepUntil(ctx context.Context, due time.Time) error {
	timer := time.NewTimer(time.Until(due))
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// late means that something did not happen in time. If the machine was too busy, it makes the run unknown instead of failed.
type late struct {
	text       string
	mustHappen bool // a correct cluster would have done it
}

func (e *late) Error() string { return e.text }

// violation is something that a correct cluster does not do, however busy the machine is.
type violation struct{ text string }

func (e *violation) Error() string { return e.text }

func tooLate(format string, args ...any) error {
	return &late{fmt.Sprintf(format, args...), mustHappen}
}

func violated(format string, args ...any) error { return &violation{fmt.Sprintf(format, args...)} }

// These values say whether a correct cluster always does what a step waits for. If it does, a timeout fails the run.
const (
	mustHappen = true
	mayHappen  = false
)

// timedOut turns context.DeadlineExceeded into an error that says what was waited for. It returns other errors unchanged.
func timedOut(err error, what string, within time.Duration, must bool) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return &late{fmt.Sprintf("timed out after %v waiting for %s", within, what), must}
	}
	return err
}

// verdictOf returns the verdict for a step's error: Fail if a correct cluster cannot cause the error, otherwise Unknown.
func verdictOf(err error) check.Verdict {
	if l, ok := errors.AsType[*late](err); ok && l.mustHappen {
		return check.Fail
	}
	if _, ok := errors.AsType[*violation](err); ok || errors.Is(err, cluster.ErrUncleanStop) {
		return check.Fail
	}
	return check.Unknown
}

// isLate reports whether an error says that something took too long.
func isLate(err error) bool {
	_, ok := errors.AsType[*late](err)
	return ok || errors.Is(err, context.DeadlineExceeded)
}
