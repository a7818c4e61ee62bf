package listdriver

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
)

// mostTries is how often a task is tried in vain until it is given up.
const mostTries = 3

// decide carries an outcome out, and writes it into the journal. Nothing else gives a task a standing, or takes it out of its round.
func (d *Driver) decide(t *task, o outcome) {
	wasOpen := t.Standing == listed.Untried
	if o.effect == retries {
		o = t.afterTry(o)
		t.tries++
		o.needsSuite = t.isLastTry() && t.wrong == nil
	}
	t.needsSuite = t.needsSuite || o.needsSuite
	t.phase = idle
	switch o.effect {
	case waits:
		t.phase = wrongButKnown
	case settles:
		t.result = *cmp.Or(o.kept, &o.result)
		t.Standing = o.result.Standing
		t.wrong = nil
		if t.Standing != listed.Failed { // the result has its own sightings, or none are needed
			t.known = nil
		}
	}
	if wasOpen || o.effect == settles {
		d.journal(t, o)
	}
}

// afterTry returns what an outcome that costs a try means for a task. After the last try, it settles the task.
func (t *task) afterTry(o outcome) outcome {
	tries := t.tries + 1
	result := o.result
	if t.wrong != nil {
		text := t.wrong.Summary + "; no new system could confirm that: " + result.Text
		result = listed.Result{Standing: listed.Unjudged, Text: text, InDoubt: t.isDoubted, Sightings: t.wrong.Sightings}
	}
	hadItsChances := result.Standing == listed.NotApplicable && tries >= t.chances()
	if tries >= mostTries || hadItsChances {
		o.effect = settles
		o.result = result
		o.reason = fmt.Sprintf("%s; that was try %d, the last", o.reason, tries)
		return o
	}
	o.reason = fmt.Sprintf("%s; that was try %d", o.reason, tries)
	return o
}

func (d *Driver) journal(t *task, o outcome) {
	decision := listed.Decision{
		At: time.Now(), Fault: t.entry.Name(), Site: t.Site, Nth: t.Nth,
		Outcome: o.name, Standing: t.Standing, Reason: o.reason, Seen: o.result.Text,
	}
	if one := t.lastTry; one != nil {
		decision.Run = one.copy.Number
		decision.Test = one.Test
		if one.judged != nil {
			decision.Test = one.judged.Test
			decision.Seen = cmp.Or(decision.Seen, one.judged.OfTests())
		}
	}
	d.o.Decided(decision)
}

// decideAll gives some tries the same outcome.
func (d *Driver) decideAll(tries []*try, o outcome) {
	for _, one := range tries {
		d.decide(one.task, o)
	}
}

// drop gives some tries an outcome that judges none of them.
func (d *Driver) drop(tries []*try, o outcome) {
	d.tellOfDropped(tries, o)
	d.decideAll(tries, o)
}

// tellOfDropped tells the user if faults were made in vain.
func (d *Driver) tellOfDropped(tries []*try, o outcome) {
	inVain := slices.DeleteFunc(tasksOf(tries), func(t *task) bool { return !t.isOpen() || !t.awaitsCheckpoint() })
	if len(inVain) > 0 {
		d.o.Dropped(len(inVain), o.reason, o.result.Text)
	}
}
