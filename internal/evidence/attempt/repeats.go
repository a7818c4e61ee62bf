package attempt

import "slices"

// This file is about calls that a test, its client or its browser has sent again after an error.

// repeatsOf returns the calls that have repeated one, of which the last has got no error; nil if there is no such last.
// The next test may send an equal call, such as a login. So a repeat must come at once with identifiers of its own, or be one more than usual.
func (m meeting) repeatsOf(c Call) (all []Call) {
	sameName := m.t.byName[c.Name]
	isExtra := len(sameName) > len(m.last.byName[c.Name])
	isDistinct := len(c.Asked) > 0 && !m.last.hasTwinAfter(c)
	previous := sameName[c.nth-1]
	for _, at := range sameName[c.nth:] {
		next := m.t.calls[at]
		between := m.t.calls[previous+1 : at]
		isAtOnce := isDistinct && !slices.ContainsFunc(between, func(other Call) bool { return !other.Unsent })
		isRepeat := next.Sum == c.Sum && next.Sent > c.Sent && (isAtOnce || isExtra)
		if !isRepeat {
			return nil
		}
		previous = at
		all = append(all, next)
		if !next.isError() {
			return all
		}
	}
	return nil
}

// hasTwinAfter reports whether the call in the place of one from another run is followed by an equal one.
func (t *Traffic) hasTwinAfter(c Call) bool {
	all := t.byName[c.Name]
	return c.nth < len(all) && t.calls[all[c.nth-1]].Sum == t.calls[all[c.nth]].Sum
}

// addRepeat sets [Facts.Repeated] and what follows from it.
func (m meeting) addRepeat(f *Facts, refused []Call) {
	sent := slices.DeleteFunc(slices.Clone(refused), func(c Call) bool { return c.Unsent }) // the others have waited to repeat one
	at := slices.IndexFunc(sent, func(c Call) bool { return m.isHit(c) || c.Writes })
	if at < 0 || slices.ContainsFunc(sent, m.hasFailedForGood) {
		return
	}
	first := sent[at]
	repeats := m.repeatsOf(first)
	f.Repeated = first.Name
	f.IsOvercome = true
	f.RepeatsWrite = slices.ContainsFunc(sent, func(c Call) bool { return c.Writes })
	f.MoreWork = m.doneByBoth(first, repeats)
	if first.Sent != m.hit.Call {
		return
	}
	f.Evidence.AnswerToRepeat = repeats[len(repeats)-1].Answer
	f.Evidence.IsMasked = len(f.MoreWork) > 0
	for _, w := range m.t.work { // the hit may be at the call itself, which byCall does not have
		isServed := w.Route == m.work.Route && w.IsDone
		if isServed && slices.ContainsFunc(repeats, func(c Call) bool { return c.Sent == w.Call }) {
			f.Evidence.Done++
		}
	}
}

// doneByBoth names the effects that the last repeat of a call has done once more. It names none if the service has noticed the repeat,
// and so has answered otherwise or left some work out.
func (m meeting) doneByBoth(first Call, repeats []Call) (names []string) {
	last := repeats[len(repeats)-1]
	before, isPlanned := m.last.counterpart(first)
	if !isPlanned || last.status() != before.status() || last.Target != before.Target {
		return nil
	}
	again := m.t.workFor(last)
	var earlier []Work
	for _, c := range append([]Call{first}, repeats[:len(repeats)-1]...) {
		earlier = append(earlier, m.t.workFor(c)...)
	}
	effects := slices.DeleteFunc(m.last.workFor(before), func(w Work) bool { return !w.isEffect() })
	for _, usual := range effects {
		isSameEffect := func(w Work) bool { return w.Route == usual.Route && w.isEffect() }
		switch {
		case !slices.ContainsFunc(again, isSameEffect):
			return nil
		case usual.Name == first.Name || slices.ContainsFunc(effects, usual.isAtCallerOf): // a gateway has only handed the call on
		case m.stable[usual.Route] == 0 || m.last.isAlsoOfReads(usual.Route):
		case usual.IsCommitted && slices.ContainsFunc(earlier, isSameEffect):
			names = append(names, usual.Route.String())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// isAlsoOfReads reports whether a call that only reads has caused an effect, as when each call touches its session.
func (t *Traffic) isAlsoOfReads(effect Route) bool {
	isSame := func(at int) bool { return t.work[at].Route == effect && t.work[at].isEffect() }
	return slices.ContainsFunc(t.calls, func(c Call) bool { return !c.Writes && slices.ContainsFunc(t.byCall[c.Sent], isSame) })
}
