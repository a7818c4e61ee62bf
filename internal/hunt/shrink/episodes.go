package shrink

import (
	"cmp"
	"context"
	"slices"
	"time"

	"whitewater/internal/plan"
)

// few is how many faults a small plan has at most.
const few = 4

// record is what the runs of all candidates with one shape have shown.
type record struct {
	runs, failed int
	exposure     time.Duration // of the runs that have ended
	pending      time.Duration // the lengths of those under way
}

// guess is a candidate that may fail.
type guess struct {
	candidate
	*record
	doubt int // from 1; a guess with twice the doubt gets half the runs
}

// rank is lowest for the guess that runs next. After a failure, a guess gets several runs in a row.
func (g guess) rank() float64 {
	return float64(g.doubt*(1+g.runs)) / float64(1+5*g.failed)
}

// refuted reports whether a guess would have failed by now if it failed as soon as the best candidate. That needs "usual" to be known.
func (g guess) refuted(usual time.Duration) bool {
	chances := 1 + g.failed
	return usual > 0 && g.runs >= 2*chances && g.exposure+g.pending >= ample*usual*time.Duration(chances)
}

// removeEpisodes looks for a candidate with fewer episodes that fails twice, again and again.
func (s *shrinker) removeEpisodes(ctx context.Context) {
	records, length := map[string]*record{}, s.best.length
	for found := true; found; {
		found = false
		guesses := s.guesses(records)
		next := func() (candidate, bool) {
			open := slices.DeleteFunc(slices.Clone(guesses), func(g guess) bool { return g.refuted(s.usual) })
			if len(open) == 0 || s.o.Left() < s.reserve() {
				return candidate{}, false
			}
			g := slices.MinFunc(open, func(a, b guess) int { return cmp.Compare(a.rank(), b.rank()) })
			g.length = length * time.Duration(min(1+g.runs/2, 4)) // a rare failure needs rounds, not starts
			g.runs, g.pending = g.runs+1, g.pending+g.length
			return g.candidate, true
		}
		s.run(ctx, next, func(t trial) bool {
			r := records[t.of.shape()]
			if r.exposure, r.pending = r.exposure+t.Took, r.pending-t.of.length; t.Failed {
				r.failed++
			}
			if found = r.failed >= 2; found {
				s.usual = r.exposure / time.Duration(r.failed)
				s.accept(t)
			}
			return !found
		})
	}
}

// reserve returns the time that the removal leaves for what follows. A plan with many faults is of little use, however reliable it is.
func (s *shrinker) reserve() time.Duration {
	if Faults(s.result.Plan) > few {
		return s.budget / 5
	}
	return s.budget / 2
}

// guesses returns the valid candidates that are smaller than the best, one for each shape. Until the best has failed again, it is among them.
func (s *shrinker) guesses(records map[string]*record) (valid []guess) {
	all := s.best.fewerEpisodes(s.result.Example.Suspect)
	if s.usual == 0 {
		all = append(all, guess{candidate: s.best, doubt: 2})
	}
	slices.SortStableFunc(all, func(a, b guess) int { return a.doubt - b.doubt })
	for _, g := range all {
		shape := g.shape()
		g.record = cmp.Or(records[shape], &record{})
		records[shape], g.pending = g.record, 0 // the runs that were under way have been cancelled
		if slices.ContainsFunc(valid, func(v guess) bool { return v.record == g.record }) {
			continue
		}
		if _, err := g.plan(); err == nil {
			valid = append(valid, g)
		}
	}
	return valid
}

// fewerEpisodes returns smaller candidates: none of the episodes, stretches of them without and with those that are active at their
// beginning, and all but one. The farther from the suspect a stretch ends, the more doubtful it is.
func (c candidate) fewerEpisodes(suspect string) (all []guess) {
	owner, n := c.owners()
	end := n // of the stretches that end with the suspect
	if i := slices.IndexFunc(c.steps, func(st plan.Step) bool { return suspect != "" && st.Name == suspect }); i >= 0 {
		end = owner[i] + 1
	}
	if len(c.once) > 0 {
		later := c
		later.once = nil
		all = append(all, guess{candidate: later, doubt: 1})
	}
	add := func(doubt int, keep func(int) bool) {
		all = append(all, guess{candidate: c.keeping(keep), doubt: doubt})
	}
	stretch := func(doubt, from, to int) {
		add(doubt, func(e int) bool { return from <= e && e < to })
		if around := c.activeAt(from); to-from+len(around) < n {
			add(doubt, func(e int) bool { return from <= e && e < to || slices.Contains(around, e) })
		}
	}
	if n > 0 {
		add(2, func(int) bool { return false })
	}
	for size := 1; size < n && size <= few; size++ {
		for to := n; to >= size; to-- {
			stretch(1+2*max(to-end, end-to), to-size, to)
		}
	}
	for size := few + 2; size < n && size <= end; size += size / 2 {
		stretch(2, end-size, end)
	}
	for left := range n { // among many episodes, that gains little
		add(max(1, n-few), func(e int) bool { return e != left })
	}
	return all
}

// activeAt returns the episodes that have begun before one, and end after it has begun.
func (c candidate) activeAt(episode int) (active []int) {
	owner, _ := c.owners()
	for i := slices.Index(owner, episode); i >= 0 && i < len(owner); i++ {
		if c.steps[i].Key() == "heal" && owner[i] < episode {
			active = append(active, owner[i])
		}
	}
	return active
}
