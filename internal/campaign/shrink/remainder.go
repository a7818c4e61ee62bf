package shrink

import (
	"reflect"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// keeping returns the candidate with only some of its episodes. These must still last as long, and meet nodes in the same roles.
func (c candidate) keeping(keep func(episode int) bool) candidate {
	owner, _ := c.owners()
	var r remainder
	for i, st := range c.steps {
		kept := owner[i] < 0 || keep(owner[i]) || st.Key() == "unpin"
		if wait, ok := st.Action.(*step.Await); ok {
			r.outdated, kept = len(r.gone), r.needs(wait, kept)
		}
		r.add(st, kept)
	}
	c.steps = joinWaits(tidy(r.steps))
	return c
}

// remainder collects the steps that are left when episodes go.
type remainder struct {
	steps    []plan.Step
	delay    yamlfile.Duration // the longest of the steps that have gone since the last that stays
	gone     []string          // the names that those steps gave to nodes
	outdated int               // so many of them were given before the last wait
}

// needs reports whether a wait stays. One for operations gives time to all faults before it, and not only to the last.
func (r *remainder) needs(wait *step.Await, ownerStays bool) bool {
	names := slices.DeleteFunc(wait.Elected.Mentions(), func(name string) bool { return !selector.IsBound(name) })
	if len(names) > 0 { // it belongs to the fault that has deposed this leader
		return !slices.Contains(r.gone, names[0])
	}
	return ownerStays || wait.Ops > 0
}

// add takes the next step. If that goes and has named nodes, a bind takes its place, because later steps may use the name.
func (r *remainder) add(st plan.Step, stays bool) {
	r.delay = max(r.delay, st.After)
	var target *selector.Selector
	if st.Action, target = withTarget(st.Action); target != nil {
		*target = sparingNone(*target, r.gone[:r.outdated])
	}
	if stays {
		st.After, r.delay = r.delay, 0
		r.steps = append(r.steps, st)
	} else if target != nil && st.As != "" {
		r.gone = append(r.gone, st.As)
		r.steps = append(r.steps, plan.Step{Action: &step.Bind{Targeted: stage.Targeted{Selector: *target}}, As: st.As, Within: st.Within})
	}
}

// sparingNone takes names out of a selector's exclusions. Without its fault an old leader still leads, and "leader not N1" would be nobody.
// "all not N1 not N2" was a minority, and stays one.
func sparingNone(s selector.Selector, names []string) selector.Selector {
	if !slices.ContainsFunc(s.Mentions(), func(name string) bool { return slices.Contains(names, name) }) {
		return s
	}
	var items []string
	for item := range strings.SplitSeq(s.String(), ", ") {
		parts := strings.Split(item, " not ")
		spared := slices.DeleteFunc(slices.Clone(parts[1:]), func(name string) bool { return slices.Contains(names, name) })
		if parts[0] == selector.All && len(spared) < len(parts[1:]) {
			parts[0] = selector.Minority
		}
		items = append(items, strings.Join(append(parts[:1], spared...), " not "))
	}
	return selector.Of(items...)
}

// withTarget returns a copy of an action that picks nodes, and the first selector in that copy. Any other action is returned as it is, with
// nil.
func withTarget(action stage.Action) (stage.Action, *selector.Selector) {
	original := reflect.Indirect(reflect.ValueOf(action))
	if b, ok := action.(stage.Binding); !ok || !b.Binds() || original.Kind() != reflect.Struct {
		return action, nil
	}
	clone := reflect.New(original.Type())
	clone.Elem().Set(original)
	for _, field := range reflect.VisibleFields(original.Type()) {
		if field.Type != reflect.TypeFor[selector.Selector]() || !field.IsExported() {
			continue
		}
		if target := clone.Elem().FieldByIndex(field.Index).Addr().Interface().(*selector.Selector); target.Given() {
			return clone.Interface().(stage.Action), target
		}
	}
	return action, nil
}

// joinWaits leaves one of several waits for operations in a row: the longest during a fault, and otherwise the first.
func joinWaits(steps []plan.Step) (joined []plan.Step) {
	active := 0
	for _, st := range steps {
		if _, begins := st.Action.(stage.Fault); begins {
			active++
		} else if st.Key() == "heal" {
			active--
		}
		last := len(joined) - 1
		switch {
		case last < 0 || awaitedOps(st) == 0 || awaitedOps(joined[last]) == 0:
			joined = append(joined, st)
		case active > 0:
			if joined[last].After = max(joined[last].After, st.After); awaitedOps(st) > awaitedOps(joined[last]) {
				joined[last].Action, joined[last].Within = st.Action, st.Within
			}
		}
	}
	return joined
}
