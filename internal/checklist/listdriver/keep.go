package listdriver

import (
	"errors"

	"whitewater/internal/campaign/listed"
)

// keep gives a try an outcome. If that leaves a warning or no verdict, it keeps the run, with a scenario that has only this fault.
func (r *round) keep(one *try, o outcome) (err error) {
	t := one.task
	if result, needsRun := t.resultWithRun(o); needsRun {
		o.kept, err = r.keptFor(one, result)
	}
	r.d.decide(t, o)
	return err
}

// keepAll is keep for tries that get the same outcome.
func (r *round) keepAll(tries []*try, o outcome) (err error) {
	for _, one := range tries {
		err = errors.Join(err, r.keep(one, o))
	}
	return err
}

// resultWithRun returns the result that an outcome gives a task, and whether a reader will want the run behind it.
// That is not so if another site gives the fault its result.
func (t *task) resultWithRun(o outcome) (_ listed.Result, needsRun bool) {
	if o.effect == retries {
		o = t.afterTry(o)
	}
	raisesQuestion := o.result.Standing == listed.Warned || o.result.Standing == listed.Unjudged
	mayBeShown := t.entry.isOpen() && !t.followsKeptLike(o.result)
	return o.result, o.effect == settles && raisesQuestion && mayBeShown
}

// followsKeptLike reports whether an earlier site has the same kind of result, with a run. A fault shows only the first of each kind.
func (t *task) followsKeptLike(result listed.Result) bool {
	for _, other := range t.entry.tasks {
		if other == t {
			break
		}
		isAlike := other.Standing == result.Standing && other.result.InDoubt == result.InDoubt
		if isAlike && other.result.Folder != "" {
			return true
		}
	}
	return false
}

// keptFor returns a result with the paths of its run. That run replaces the one of a later site with the same kind of result.
func (r *round) keptFor(one *try, result listed.Result) (*listed.Result, error) {
	p, err := r.d.planOf([]*try{one}, r.timing)
	if err != nil {
		return nil, err
	}
	result, err = r.run.KeepFor(one.Fault, p, result)
	return &result, err
}
