package attempt

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/network/request"
)

// shortestDelay is the least by which a call must be slowed until the time limit of a test comes into question.
const shortestDelay = 200 * time.Millisecond

// mostRefusals bounds the record of a run.
const mostRefusals = 20

// Compare returns the facts of a run whose fault began at a moment. The hit is empty if that was at no request.
func (b *Baseline) Compare(t *Traffic, hit request.Hit, began int64) Facts {
	f := Facts{Missing: b.Missing(t), Slowed: b.slowed(t, began), IsOvercome: true, IsTangled: hit.Call == request.SeveralCalls}
	var struck *Call
	for i, c := range t.calls {
		isStruck := c.Sent == hit.Call
		if isStruck {
			struck = &t.calls[i]
			f.Nth = c.nth
		}
		switch {
		case b.isUsual(t, c, isStruck):
		case c.Refused || c.Answer == "429":
			f.noteRefusal(c, t.calls[i+1:], began)
		case isStruck, hit.Call <= request.NoCall && f.Rejection == "" && c.Ended >= began:
			f.Rejection = fmt.Sprintf("`%s` got %s", c.Name, c.Answer)
		}
	}
	f.IsOvercome = f.IsOvercome && len(f.Refusals) > 0
	if hit.Then != "" && !hit.Then.WhileIdle() {
		work := t.workOf(hit)
		f.Evidence = b.evidence(t, hit, struck)
		f.IsOfJob = hit.Call == request.NoCall || (struck != nil && struck.Error == "" && b.cameAgain(t, work, *struck))
		f.WasDoneInTime = f.Evidence.Done > f.Evidence.Usual && b.wasDoneInTime(t, work)
		f.Evidence.IsMasked = f.Evidence.IsMasked && (struck != nil || len(f.Refusals) == 0)
	}
	return f
}

// isUsual reports whether a call was told of success, or has got what it gets without faults. A test may well expect a 500.
func (b *Baseline) isUsual(t *Traffic, c Call, isStruck bool) bool {
	promisesNothing := c.Answer == "202" || (len(c.Answer) == 3 && strings.HasPrefix(c.Answer, "3"))
	if c.Error == "" && !promisesNothing {
		return true
	}
	if before, found := b.last.counterpart(c); found && before.Answer == c.Answer {
		return true
	}
	if isStruck && c.Error != "" {
		return false
	}
	mayBePoll := !c.Refused && !c.Writes
	usual := b.last.countLike(c)
	return usual > 0 && (mayBePoll || t.countLike(c) <= usual)
}

func (f *Facts) noteRefusal(c Call, later []Call, began int64) {
	if len(f.Refusals) < mostRefusals {
		f.Refusals = append(f.Refusals, c.Error)
	}
	f.IsDisturbed = f.IsDisturbed || c.Ended < began
	next := slices.IndexFunc(later, func(other Call) bool { return !other.Unsent })
	isRepeated := next >= 0 && c.Sum != 0 && later[next].Name == c.Name && later[next].Sum == c.Sum
	waitsToRepeat := c.Unsent && next >= 0 && len(f.Refusals) > 1
	f.IsOvercome = f.IsOvercome && (isRepeated || waitsToRepeat)
	f.RepeatsWrite = f.RepeatsWrite || (isRepeated && c.Writes)
}

// slowed gives the call that was delayed most all the time that the calls have lost, because the limit of a test is for their sum.
func (b *Baseline) slowed(t *Traffic, began int64) (slowest Delay) {
	var most, sum, usual time.Duration
	for _, c := range t.calls {
		before, isPlanned := b.last.counterpart(c)
		delay := time.Duration((c.Ended - c.Sent) - (before.Ended - before.Sent))
		if c.Ended < began || c.Unsent || delay < shortestDelay {
			continue
		}
		sum += delay
		if delay > most && (isPlanned || most == 0) { // a control may not have the retry or the poll
			most = delay
			usual = time.Duration(before.Ended - before.Sent)
			slowest = Delay{Call: c.Name, Nth: c.nth}
		}
	}
	slowest.Took = usual + sum
	return slowest
}
