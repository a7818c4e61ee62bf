package attempt

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

// This file finds what the client was told. Only the call that was hit says that, unless another has met the outage of the fault.

// isError reports whether the call has got no reply, or one that a service may rightly give during a fault.
func (c Call) isError() bool { return c.Refused || c.isLimited() || c.Answer == suite.ErrorOfGraphQL }

func (c Call) isLimited() bool { return c.Answer == "429" }

func (c Call) isRedirect() bool {
	return slices.Contains([]string{"301", "302", "303", "307", "308"}, c.Answer)
}

// isDeferred reports whether the answer says that the work is still to be done.
func (c Call) isDeferred() bool { return c.Answer == "202" }

// status returns the answer without what it says about the data.
func (c Call) status() string {
	switch c.Answer {
	case "304":
		return "200"
	case request.Empty:
		return "ok"
	}
	return c.Answer
}

// isUsual reports whether a call was told of success, or has got what it gets without faults. A test may well expect a 500.
func (b *Baseline) isUsual(t *Traffic, c Call, isHit bool) bool {
	promisesNothing := c.isDeferred() || c.isRedirect()
	if c.Error == "" && !promisesNothing {
		return true
	}
	if before, found := b.last.counterpart(c); found && before.Answer == c.Answer {
		return !isHit || before.Target == c.Target
	}
	if isHit && c.Error != "" {
		return false
	}
	mayBePoll := !c.Refused && !c.Writes
	usual := b.last.countLike(c)
	return usual > 0 && (mayBePoll || t.countLike(c) <= usual)
}

func (m meeting) hasError(c Call) bool { return c.isError() && !m.isUsual(m.t, c, m.isHit(c)) }

// errors returns the calls with an error that the fault can explain, and those with another.
func (m meeting) errors(explainsAll bool) (refused, others []Call) {
	for _, c := range m.t.calls {
		switch {
		case !m.hasError(c), c.wasLeftEarly() && !m.isHit(c):
		case m.isHit(c), explainsAll, c.Ended < m.began, m.isOfOutage(c):
			refused = append(refused, c)
		case !c.IsLeft:
			others = append(others, c)
		}
	}
	return refused, others
}

// mayTellLater reports whether any later error may be how the client learns of the fault. That is so if no call has got the last word
// on the request that was hit, and if a node was down.
func (m meeting) mayTellLater(f Facts) bool {
	if m.work.Name == "" || m.hit.Then.Halts() {
		return true
	}
	if f.IsOfJob || !slices.ContainsFunc(m.t.calls, m.isHit) {
		return !f.Evidence.isDoubled()
	}
	return slices.ContainsFunc(m.t.calls, func(c Call) bool { return m.isHit(c) && c.isDeferred() })
}

// wasHitForGood reports whether the call that was hit has left its test with an error. Other tests may then lack what it should have done.
func (m meeting) wasHitForGood(c Call) bool { return m.isHit(c) && m.hasFailedForGood(c) }

func (m meeting) hasFailedForGood(c Call) bool { return m.hasError(c) && m.repeatsOf(c) == nil }

// rejection returns [Facts.Rejection]. Without a call that was hit, any unusual answer may be about the fault.
func (m meeting) rejection() (text string) {
	for _, c := range m.t.calls {
		doubt := m.doubtAbout(c)
		switch {
		case doubt == "" || c.Ended < m.began:
		case m.isHit(c):
			return doubt
		case text != "":
		case m.hit.Call == request.NoCall && !m.isUsual(m.t, c, false), m.hasMetOutage(c):
			text = doubt
		}
	}
	return text
}

// doubtAbout describes an answer that is no error, but may stand for one; "" for any other. A success in place of an error does not.
func (m meeting) doubtAbout(c Call) string {
	before, isPlanned := m.last.counterpart(c)
	isOtherSuccess := isPlanned && before.Error == "" && before.status() != c.status()
	switch {
	case m.work.Name == "" && c.wasLeftEarly() && m.hasError(c): // nothing shows whether that was a short timeout
		return fmt.Sprintf("`%s` was left without a reply", c.Name)
	case c.Opaque || c.isError():
		return ""
	case c.isRedirect() && before.isRedirect() && c.Target != before.Target:
		return fmt.Sprintf("`%s` got a redirect to another place than usual", c.Name)
	case c.isRedirect():
		return fmt.Sprintf("`%s` got a redirect", c.Name)
	case !m.isUsual(m.t, c, m.isHit(c)):
		return fmt.Sprintf("`%s` got %s", c.Name, c.Answer)
	case isOtherSuccess && c.Error == "":
		return fmt.Sprintf("`%s` got %s in place of %s", c.Name, c.Answer, before.Answer)
	}
	return ""
}

// addNextRead follows the calls after a write that was hit, while they are the usual ones. Mere writes may be the test's cleanup.
func (m meeting) addNextRead(f *Facts, refused []Call) {
	at := slices.IndexFunc(refused, func(c Call) bool { return m.isHit(c) && c.Writes })
	if at < 0 || f.Repeated != "" {
		return
	}
	write := refused[at]
	before, isPlanned := m.last.counterpart(write)
	now, then := m.t.callsAfter(write), m.last.callsAfter(before)
	for i := 0; isPlanned && i < min(len(now), len(then)); i++ {
		if now[i].Name != then[i].Name {
			return
		}
		if !now[i].Writes {
			f.NextRead = now[i].Name
			f.IsReadBack = m.areOfOneTest(write, now[i])
			return
		}
	}
}

// areOfOneTest reports whether two calls have the same identifier, or a login that most calls do not have.
func (m meeting) areOfOneTest(one, other Call) bool {
	if slices.ContainsFunc(one.Asked, func(id request.Token) bool { return slices.Contains(other.Asked, id) }) {
		return true
	}
	before, _ := m.last.counterpart(one)
	same, others := 0, 0
	for _, c := range m.last.calls {
		if c.Login == before.Login {
			same++
		} else if c.Login != 0 {
			others++
		}
	}
	return one.Login != 0 && one.Login == other.Login && same <= others
}

// callsAfter returns those that the suite has sent after it had the answer to one, in that order.
func (t *Traffic) callsAfter(c Call) []Call {
	all := slices.DeleteFunc(slices.Clone(t.calls), func(other Call) bool { return other.Sent < c.Ended || other.Opaque || other.Prepares })
	slices.SortFunc(all, func(x, y Call) int { return cmp.Compare(x.Sent, y.Sent) })
	return all
}
