package attempt

import "slices"

// This file is about calls that a test, its client or its browser has sent again after an error.

// repeatsOf returns the calls that have repeated one, of which the last has got no error; nil if there is no such last.
// The next test may send an equal call, so a repeat must come at once with the same identifiers, or be one more than usual.
func (m meeting) repeatsOf(c Call) (all []Call) {
	sameName := m.t.byName[c.Name]
	isExtra := len(sameName) > len(m.last.byName[c.Name])
	previous := sameName[c.nth-1]
	for _, at := range sameName[c.nth:] {
		next := m.t.calls[at]
		between := m.t.calls[previous+1 : at]
		isAtOnce := len(c.Asked) > 0 && !slices.ContainsFunc(between, func(other Call) bool { return !other.Unsent })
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
	f.MoreWork = m.doneByBoth(first, repeats)
	if first.Sent != m.hit.Call {
		return
	}
	f.Evidence.AnswerToRepeat = repeats[len(repeats)-1].Answer
	f.Evidence.IsMasked = len(f.MoreWork) > 0
	for _, c := range repeats {
		f.Evidence.Done += m.t.count(func(w Work) bool { return w.Call == c.Sent && w.IsDone })[m.work.Route]
	}
}

// doneByBoth names the effects that the last repeat of a call has done once more. It names none if the service has noticed the repeat,
// and so has answered otherwise or left some work out. What it then does for any call, such as touching a session, proves nothing.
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
	for _, usual := range m.last.workFor(before) {
		isSameEffect := func(w Work) bool { return w.Route == usual.Route && w.isEffect() }
		switch {
		case !usual.isEffect() || m.stable[usual.Route] == 0:
		case !slices.ContainsFunc(again, isSameEffect):
			return nil
		case usual.IsCommitted && slices.ContainsFunc(earlier, isSameEffect):
			names = append(names, usual.Route.String())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
